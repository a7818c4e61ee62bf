package yamlfile

import (
	"testing"

	"go.yaml.in/yaml/v4"
)

// Seeds of steps and digests of hunts depend on every byte.
func TestScalar_IsWhatTheLibraryMakes(t *testing.T) {
	for _, value := range []any{0, -7, "", "kill", "n1", "n", "y", "on", "off", "no", "yes", "null", "true", "inf", "nan", "e5", "a-b_c", "1.5s", ".5s", "20ms", "10", "a: b"} {
		var want yaml.Node
		got, err := scalar(value)
		if err != nil || want.Encode(value) != nil || got.Kind != want.Kind || got.Tag != want.Tag || got.Value != want.Value || got.Style != want.Style {
			t.Errorf("%v: %+v, want %+v (%v)", value, got, want, err)
		}
	}
}
