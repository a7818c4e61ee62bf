package secret

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestOf_TellsSecretsFromSettings(t *testing.T) {
	for variable, want := range map[string]string{
		"DB_PASSWORD=hunter":          "[hunter]",
		"PIN_CODE_KEY=12345678":       "[12345678]",
		"STRIPE=sk_live_4eC39":        "[sk_live_4eC39]",
		"DB=pg://u:p%40ss@db/x":       "[pg://u:p%40ss@db/x p%40ss p@ss]",
		"FLAGS=--password=abcd":       "[abcd]",
		"TITLE=The Default Project":   "[]",
		"FLAGS=--requirepass abcd":    "[--requirepass abcd abcd]",
		"KEY=\uFEFFabcd\r\n":          "[abcd]",
		"AUTH_TIMEOUT=1m30s":          "[]",
		"FSYNC=everysec":              "[]",
		"BUG=check-then-act":          "[]",
		"KEYCLOAK_LOGLEVEL=FATAL":     "[]",
		"AUTH_PORT=8080":              "[]",
		"TOKEN_URL=http://auth:80/v1": "[]",
		"KEY_FILE=/run/secrets/key":   "[]",
	} {
		name, value, _ := strings.Cut(variable, "=")
		if got := fmt.Sprint(Of(name, value)); got != want {
			t.Errorf("%s: %s, want %s", variable, got, want)
		}
	}
}

func TestHide(t *testing.T) {
	h := New(map[string]string{"a": "lock", "b": `a"b&c/12`, "c": "c/12345678"})
	for text, want := range map[string]string{
		"lock… c/1234… c/1234": "XXXX… XXXXXX… c/1234",
		"a lock, blocked":      "a XXXX, blocked",
		`mysql -plock\nlock`:   `mysql -pXXXX\nXXXX`,
		`"a\"b&c/12"`:          `"XXXXXXXXX"`,
		`?a%22b%26c%2F12`:      `?XXXXXXXXXXXXXX`,
		`a"b&c/12345678.`:      `XXXXXXXXXXXXXX.`,
	} {
		if got := h.Hide(text); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

func TestHideInFile_KeepsARecordWhole(t *testing.T) {
	type entry struct {
		Kind, Text string
		When       int
	}
	path := filepath.Join(t.TempDir(), "journal.jsonl")
	rapid.Check(t, func(t *rapid.T) {
		value := rapid.OneOf(rapid.SampledFrom([]string{"timeout", "123456", "Text"}), rapid.StringMatching(`[nu0\\"<é\n]{4,9}`)).Draw(t, "secret")
		line, _ := json.Marshal(entry{"timeout", fmt.Sprintf("login %s or %[1]q", value), 123456})
		if err := os.WriteFile(path, line, 0o644); err != nil {
			t.Fatal(err)
		}
		err := New(map[string]string{"": value}).HideInFile(path, func(_, _ []byte) bool { return true })
		hidden, _ := os.ReadFile(path)
		var got entry
		if err != nil || json.Unmarshal(hidden, &got) != nil || len(hidden) != len(line) || got.Kind != "timeout" || got.When != 123456 ||
			got.Text == "" || strings.Contains(got.Text, value) {
			t.Fatalf("%s became %s (%v)", line, hidden, err)
		}
	})
}

func TestHideInYAML_KeepsNames(t *testing.T) {
	got, err := New(map[string]string{"": "always"}).HideInYAML([]byte("restart: always\nenv: {always: always}\n"), nil, "env")
	if string(got) != "restart: always\nenv: {always: XXXXXX}\n" {
		t.Errorf("%s (%v)", got, err)
	}
}
