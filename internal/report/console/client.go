package console

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"whitewater/pkg/bearer"
)

// Do asks the console at baseURL to carry out an action.
func Do(ctx context.Context, baseURL string, token bearer.Token, a Action) (r Result, err error) {
	body, err := json.Marshal(a)
	if err != nil {
		return r, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, baseURL+"/api/actions", bytes.NewReader(body))
	if err != nil {
		return r, err
	}
	token.Authorize(request)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return r, err
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	var answer struct {
		Result
		Error string
	}
	if err := json.NewDecoder(io.LimitReader(response.Body, maxPageBytes)).Decode(&answer); err != nil {
		return r, fmt.Errorf("%s: %s: %w", baseURL, response.Status, err)
	}
	if answer.Error != "" {
		return r, errors.New(answer.Error)
	}
	return answer.Result, nil
}
