package identity

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestOf(t *testing.T) {
	t.Parallel()
	here := filepath.Join(t.TempDir(), "a b")
	for name, text := range map[string]string{
		"start.sh": `exec python3 "$(dirname "$0")/server.py" >output`, "server.py": "import store", "store.py": "", "unused.py": "",
		"client.js": "", "seed.txt": "", "lib/a.jar": "", "output": "", "node.log": "", "path/python3": "",
	} {
		path := filepath.Join(here, name)
		if os.MkdirAll(filepath.Dir(path), 0o755) != nil || os.WriteFile(path, []byte(text), 0o644) != nil {
			t.Fatal("cannot write", path)
		}
	}
	const file = `{command: [sh, "${here}/start.sh", "--seed=${here}/seed.txt", "${here}/node.log"], env: {CP: "${here}/lib/*"}, client: {command: [node, "${here}/client.js"]}}`
	files, err := Of([]byte(file), here, func(name string) (string, error) { return filepath.Join(here, "path", name), nil })
	want := []string{"client.js", "lib/a.jar", "python3", "seed.txt", "server.py", "start.sh", "store.py"}
	if got := slices.Sorted(maps.Keys(files)); err != nil || !slices.Equal(got, want) || files["store.py"] == files["server.py"] {
		t.Errorf("got %v, %v; want %v", files, err, want)
	}
}

func TestOfTests(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"orders/first_load", "orders/helper_data/rows.csv", "orders/__pycache__/helper.pyc", ".first_load.swp"} {
		path := filepath.Join(dir, name)
		if os.MkdirAll(filepath.Dir(path), 0o755) != nil || os.WriteFile(path, []byte(name), 0o644) != nil {
			t.Fatal("cannot write", path)
		}
	}
	files, want := OfTests(dir), []string{"tests/orders/first_load", "tests/orders/helper_data/rows.csv"}
	if got := slices.Sorted(maps.Keys(files)); !slices.Equal(got, want) || files[want[0]] == files[want[1]] {
		t.Errorf("got %v, want %v", files, want)
	}
}
