package action

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/expr-lang/expr"

	"whitewater/internal/base/named"
	"whitewater/internal/cluster/host"
	"whitewater/internal/driver/registry"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/network/web"
	"whitewater/internal/system"
)

const (
	maxAnswerBytes = 16 << 20 // the rest of an answer is read, but not kept
	maxQuoted      = 300      // characters of an answer in an error
)

// Answer is what a call returned.
type Answer struct {
	Status int // of a request, or the exit code of a command
	Body   string
	JSON   any
	Used   time.Duration // the processor time of a command

	stderr string
	cause  string         // of a command that has failed
	fields map[string]any // of the answer to an ask
}

// String returns the status and the beginning of the text. Of a command that has failed, it has the line with the cause in each output.
func (a Answer) String() string {
	return fmt.Sprintf("status %d %.*s", a.Status, maxQuoted, cmp.Or(a.cause, strings.TrimSpace(a.Body+a.stderr)))
}

// Refusal is an answer that the system file marks as `refused`.
type Refusal struct{ Text string }

func (e *Refusal) Error() string { return e.Text }

// Hosts knows where each node runs.
type Hosts interface{ Host(node string) host.Host }

// Caller makes calls whose placeholders have been replaced.
type Caller struct {
	Hosts Hosts          // a command runs on the host of the node at which the call is made
	Asker registry.Asker // nil: the driver has no way to ask
	TLS   *tls.Config    // for URLs that begin with https://; nil: the defaults
	Limit time.Duration  // of one call of Make
	Log   *slog.Logger
}

// Make makes a call once, and returns the values that it saves. "redirects" lets a request follow redirects.
func (c Caller) Make(ctx context.Context, call system.Call, redirects bool) (map[string]string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.Limit)
	defer cancel()
	a, err := c.Answer(ctx, call, redirects)
	c.Log.Info("call", "call", describe(call)+": "+a.String(), "body", call.Body, "err", err)
	if err != nil {
		return nil, err
	}
	return a.Evaluate(call)
}

// Answer makes a call once. An error means that there is no answer.
func (c Caller) Answer(ctx context.Context, call system.Call, redirects bool) (a Answer, err error) {
	switch {
	case call.Send != "":
		a, err = c.send(ctx, call, redirects)
	case call.Ask != "":
		a, err = c.ask(ctx, call)
	default:
		a, err = c.run(ctx, call)
	}
	if err != nil {
		return a, fmt.Errorf("%s: %w", describe(call), err)
	}
	a.JSON = named.FirstJSON(a.Body)
	return a, nil
}

func describe(call system.Call) string {
	return cmp.Or(call.Send, call.Ask, strings.Join(call.Run, " ")) + " at " + call.On
}

// Evaluate returns the values that a call saves of its answer, or an error if the call has not succeeded.
func (a Answer) Evaluate(call system.Call) (map[string]string, error) {
	text, usual := describe(call)+": "+a.String(), "status == 0"
	if call.Send != "" {
		usual = "status in 200..299"
	} else if call.Ask != "" && a.Status == 0 { // the answer may have a field with the name status
		usual = "true"
	}
	ok, err := expr.Eval(cmp.Or(call.OK, usual), a.Names())
	if ok == true {
		return a.save(call.Save, text)
	}
	if refused, _ := expr.Eval(cmp.Or(call.Refused, "false"), a.Names()); refused == true { // an expression that fails does not hold
		return nil, &Refusal{text}
	}
	return nil, errors.Join(errors.New(text), err)
}

// ask sends a text through the driver. A failure is an answer with the status 1, so that `ok` can accept one such as "already initialized".
func (c Caller) ask(ctx context.Context, call system.Call) (Answer, error) {
	if c.Asker == nil {
		return Answer{}, errors.New("the driver cannot ask: use run or send")
	}
	fields, err := c.Asker.Ask(ctx, call.URL, call.Ask)
	if err != nil {
		return Answer{Status: 1, Body: err.Error()}, ctx.Err()
	}
	body, _ := json.Marshal(fields) // without it, the fields still have their names
	return Answer{Body: string(body), fields: fields}, nil
}

// save evaluates the expressions of a call's key `save`. "text" describes the answer.
func (a Answer) save(expressions map[string]string, text string) (map[string]string, error) {
	saved := map[string]string{}
	for name, expression := range expressions {
		value, err := expr.Eval(expression, a.Names())
		if err != nil || value == nil {
			return nil, errors.Join(fmt.Errorf("%s: it has no value for %s (%s)", text, name, expression), err)
		}
		saved[name] = named.Text(value)
	}
	return saved, nil
}

func (c Caller) send(ctx context.Context, call system.Call, redirects bool) (Answer, error) {
	method, url, _ := strings.Cut(call.Send, " ")
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(call.Body))
	if err != nil {
		return Answer{}, err
	}
	web.SetHeaders(request, call.Headers)
	transport := web.Transport(c.TLS)
	transport.DisableKeepAlives = true
	client := &http.Client{Transport: transport, CheckRedirect: keepMethod}
	if !redirects {
		client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	response, err := client.Do(request)
	if err != nil {
		return Answer{}, err
	}
	var body head
	content, err := web.Content(response)
	if err == nil {
		_, err = io.Copy(&body, content)
	}
	return Answer{Status: response.StatusCode, Body: body.kept.String()}, errors.Join(err, response.Body.Close())
}

// keepMethod is an [http.Client.CheckRedirect]. After 301 and 302, net/http would turn a POST into a GET, whose success would pass for that
// of the action. After 303, the GET does show the result.
func keepMethod(next *http.Request, via []*http.Request) error {
	if len(via) > 2*web.MaxRedirects || next.Method != via[len(via)-1].Method && next.Response.StatusCode != http.StatusSeeOther {
		return http.ErrUseLastResponse
	}
	return nil
}

func (c Caller) run(ctx context.Context, call system.Call) (Answer, error) {
	var stdout, stderr head
	end, err := c.Hosts.Host(call.On).Run(ctx, call.Run, &stdout, &stderr)
	if err != nil {
		return Answer{}, err
	}
	a := Answer{Status: end.Code, Body: stdout.kept.String(), Used: end.Used, stderr: stderr.kept.String()}
	if a.Status != 0 {
		a.cause = causeIn(a.Body, a.stderr)
	}
	return a, nil
}

// causeIn joins the lines with the cause of a command's outputs. It returns "" if they have only one line.
func causeIn(outputs ...string) string {
	if !strings.Contains(strings.TrimSpace(strings.Join(outputs, "")), "\n") {
		return ""
	}
	var causes []string
	for _, output := range outputs {
		if text := strings.TrimSpace(output); text != "" {
			causes = append(causes, crash.CauseLine(strings.Split(text, "\n")))
		}
	}
	return strings.Join(causes, "; ")
}

// head keeps the first maxAnswerBytes that are written to it.
type head struct{ kept bytes.Buffer }

func (h *head) Write(p []byte) (int, error) {
	h.kept.Write(p[:min(len(p), maxAnswerBytes-h.kept.Len())])
	return len(p), nil
}
