package observe

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"strings"
	"time"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/vm"

	"whitewater/internal/base/named"
	"whitewater/internal/network/web"
)

// Status is the state of a node, as its status pages show it. A field is nil if no page shows it.
type Status struct {
	Leads  *bool
	Term   *uint64
	Commit *uint64
	Group  *string
}

// StatusPage is an HTTP page with the state of a node: JSON, Prometheus's text format, or lines of names and values. Leads, Term,
// Commit and Group are expressions over these names. An empty expression means that the page does not show the value.
type StatusPage struct {
	URL, Body           string // with a body, the request is a POST
	Leads, Term, Commit string
	Group               string
	Source              Source      // if set, it takes the place of the HTTP page
	TLS                 *tls.Config // for a URL that begins with https://; all pages of a node have the same
}

// Source is another way than HTTP to learn the state of a node.
type Source interface {
	// Names returns the values that expressions can use.
	Names(ctx context.Context) (map[string]any, error)
}

// StatusReader reads the pages of one node.
type StatusReader struct {
	pages  []StatusPage
	client *http.Client
	code   map[string]*vm.Program
}

// maxStatusBytes bounds what is read of one page.
const maxStatusBytes = 4 << 20

// NewStatusReader returns a reader. It must be closed.
func NewStatusReader(pages []StatusPage) (*StatusReader, error) {
	r := &StatusReader{pages: pages, code: map[string]*vm.Program{}}
	var config *tls.Config
	for _, page := range pages {
		config = cmp.Or(config, page.TLS)
		for _, text := range []string{page.Leads, page.Term, page.Commit, page.Group} {
			program, err := expr.Compile(text)
			if text != "" && err != nil {
				return nil, fmt.Errorf("status %s: %w", page.URL, err)
			}
			r.code[text] = program
		}
	}
	r.client = &http.Client{Transport: web.Transport(config), CheckRedirect: web.StayAtNode, Timeout: time.Second}
	return r, nil
}

// Close closes the connections.
func (r *StatusReader) Close() { r.client.CloseIdleConnections() }

// Read reads all pages.
func (r *StatusReader) Read(ctx context.Context) (Status, error) {
	var s Status
	for _, page := range r.pages {
		names, err := r.fetch(ctx, page)
		if err == nil {
			err = errors.Join(
				evaluate(r, page.Leads, names, &s.Leads), evaluate(r, page.Term, names, &s.Term), evaluate(r, page.Commit, names, &s.Commit),
				evaluate(r, page.Group, names, &s.Group),
			)
		}
		if err != nil {
			return s, fmt.Errorf("status %s: %w", page.URL, err)
		}
	}
	return s, nil
}

// StatusNames reads a page once, and returns the values that its expressions can use.
func StatusNames(ctx context.Context, page StatusPage) (map[string]any, error) {
	r := &StatusReader{client: &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}}
	return r.fetch(ctx, page)
}

func (r *StatusReader) fetch(ctx context.Context, page StatusPage) (map[string]any, error) {
	if page.Source != nil {
		return page.Source.Names(ctx)
	}
	method := http.MethodGet
	if page.Body != "" {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, page.URL, strings.NewReader(page.Body))
	if err != nil {
		return nil, err
	}
	response, err := r.client.Do(request)
	if err != nil {
		return nil, err
	}
	text, err := web.Read(response, maxStatusBytes)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("status code %d", response.StatusCode)
	}
	return namesOn(string(text))
}

// namesOn parses a status page into variables for expressions. In Prometheus's format, these are each series, such as up{job="a"}, and each
// metric summed over its labels. For other pages, see [named.Fields].
func namesOn(text string) (map[string]any, error) {
	if strings.HasPrefix(strings.TrimSpace(text), "{") {
		if named.JSON(text) == nil {
			return nil, errors.New("the page begins with {, but is not JSON")
		}
		return named.Fields(text), nil
	}
	series, err := parsePage(strings.NewReader(text), func(string) bool { return true })
	names := map[string]any{}
	for key, value := range series {
		name, _, _ := strings.Cut(key, "{")
		sum, _ := names[name].(float64)
		names[key], names[name] = value, sum+value
	}
	if strings.Contains(text, "# TYPE ") {
		return names, err
	}
	fields := named.Fields(text) // a line such as "term: 3" fits both formats
	maps.Copy(fields, names)
	return fields, nil
}

// evaluate runs the expression in text and stores the result in *into. It does nothing if text is empty.
func evaluate[T bool | uint64 | string](r *StatusReader, text string, names map[string]any, into **T) error {
	if text == "" {
		return nil
	}
	value, err := expr.Run(r.code[text], names)
	if err != nil {
		return err
	}
	if _, isName := any(into).(**string); isName {
		if value == nil {
			return nil // the node does not know it yet
		}
		value = fmt.Sprint(value)
	} else if number := reflect.ValueOf(value); number.CanInt() {
		value = uint64(max(0, number.Int())) // some systems show -1 for none
	} else if number.CanFloat() {
		value = uint64(max(0, number.Float()))
	} else if number.CanUint() {
		value = number.Uint()
	}
	result, ok := value.(T)
	if !ok {
		return fmt.Errorf("%s is %v, want a %T", text, value, result)
	}
	*into = &result
	return nil
}
