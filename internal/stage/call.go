package stage

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr"

	"whitewater/pkg/harness/system"
)

const (
	maxAnswerBytes = 16 << 20 // the rest of an answer is read, but not kept
	maxQuoted      = 300      // characters of an answer in an error
)

// answer is what a request or a command returned. Expressions see the fields with a tag.
type answer struct {
	Status int    `expr:"status"`
	Body   string `expr:"body"`
	JSON   any    `expr:"json"`
	stderr string
}

// attempt makes a call once, and returns the values that it saves.
func (s *Stage) attempt(ctx context.Context, call system.Call, redirects bool) (map[string]string, error) {
	ctx, cancel := context.WithTimeout(ctx, s.System.Patience()/2) // leaves time for another attempt within a step's usual limit
	defer cancel()
	var a answer
	var err error
	what, usual := call.Send, "status in 200..299"
	if call.Send != "" {
		a, err = send(ctx, call, redirects)
	} else {
		what, usual = strings.Join(call.Run, " "), "status == 0"
		a, err = run(ctx, call.Run)
	}
	text := fmt.Sprintf("%s at %s: status %d %.*s", what, call.On, a.Status, maxQuoted, strings.TrimSpace(a.Body+a.stderr))
	s.Log.Info("call", "call", text, "body", call.Body, "err", err)
	if err != nil {
		return nil, fmt.Errorf("%s at %s: %w", what, call.On, err)
	}
	a.JSON = decode(a.Body)
	ok, err := expr.Eval(cmp.Or(call.OK, usual), a)
	if ok == true {
		return a.save(call.Save, text)
	}
	if refused, _ := expr.Eval(cmp.Or(call.Refused, "false"), a); refused == true { // an expression that fails does not hold
		return nil, &Refusal{text}
	}
	return nil, errors.Join(errors.New(text), err)
}

// save evaluates the expressions of a call's key `save`. "text" describes the answer.
func (a answer) save(expressions map[string]string, text string) (map[string]string, error) {
	saved := map[string]string{}
	for name, expression := range expressions {
		value, err := expr.Eval(expression, a)
		if err != nil || value == nil {
			return nil, errors.Join(fmt.Errorf("%s: it has no value for %s (%s)", text, name, expression), err)
		}
		saved[name] = fmt.Sprint(value)
	}
	return saved, nil
}

func send(ctx context.Context, call system.Call, redirects bool) (answer, error) {
	method, url, _ := strings.Cut(call.Send, " ")
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(call.Body))
	if err != nil {
		return answer{}, err
	}
	for name, value := range call.Headers {
		request.Header.Set(name, value)
	}
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	if !redirects {
		client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	response, err := client.Do(request)
	if err != nil {
		return answer{}, err
	}
	var body head
	_, err = io.Copy(&body, response.Body)
	return answer{Status: response.StatusCode, Body: body.kept.String()}, errors.Join(err, response.Body.Close())
}

func run(ctx context.Context, words []string) (answer, error) {
	var stdout, stderr head
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &stdout, &stderr, time.Second
	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
		return answer{}, cmp.Or(ctx.Err(), err)
	}
	return answer{Status: cmd.ProcessState.ExitCode(), Body: stdout.kept.String(), stderr: stderr.kept.String()}, nil
}

// head keeps the first maxAnswerBytes that are written to it.
type head struct{ kept bytes.Buffer }

func (h *head) Write(p []byte) (int, error) {
	h.kept.Write(p[:min(len(p), maxAnswerBytes-h.kept.Len())])
	return len(p), nil
}

// decode returns the first JSON value in a text; nil if there is none. Whole numbers stay exact, because ids often have 64 bits.
func decode(text string) (value any) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if decoder.Decode(&value) != nil {
		return nil
	}
	return withNumbers(value)
}

func withNumbers(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for key := range v {
			v[key] = withNumbers(v[key])
		}
	case []any:
		for i := range v {
			v[i] = withNumbers(v[i])
		}
	case json.Number:
		if n, err := strconv.Atoi(v.String()); err == nil {
			return n
		}
		if n, err := strconv.ParseUint(v.String(), 10, 64); err == nil {
			return n
		}
		n, _ := v.Float64() // infinite if it is too large
		return n
	}
	return value
}
