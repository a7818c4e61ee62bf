package container

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
)

// account is who a container's programs run as.
type account struct {
	User, Group int
	Groups      []int // further ones
	home        string
}

// table returns the rows of a file such as /etc/passwd that have at least four fields; none if the image lacks the file.
func table(path string) (rows [][]string) {
	const most = 4 << 20
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	text, _ := io.ReadAll(io.LimitReader(file, most)) // a name in the rest is reported as unknown
	for line := range strings.Lines(string(text)) {
		if fields := strings.Split(strings.TrimSpace(line), ":"); len(fields) >= 4 {
			rows = append(rows, fields)
		}
	}
	return rows
}

// lookUp returns the id of a name or a number, and its row, which a number need not have.
func lookUp(rows [][]string, word string) (id int, row []string, ok bool) {
	number, err := strconv.ParseUint(word, 10, 31)
	for _, row := range rows {
		if own, ownErr := strconv.ParseUint(row[2], 10, 31); ownErr == nil && (err == nil && own == number || err != nil && row[0] == word) {
			return int(own), row, true
		}
	}
	return int(number), nil, err == nil
}

// findAccount reads user, uid, user:group or uid:gid. With a group, the user has no further groups.
func findAccount(text string, users, groups [][]string) (account, error) {
	user, group, _ := strings.Cut(text, ":")
	id, row, ok := lookUp(users, cmp.Or(user, "0"))
	if !ok && user != "root" {
		return account{}, fmt.Errorf("the image has no user %q: write one from its /etc/passwd, or a number", user)
	}
	a := account{User: id, home: "/"}
	if len(row) > 5 {
		a.home = cmp.Or(row[5], a.home)
	}
	switch {
	case group != "":
		if a.Group, _, ok = lookUp(groups, group); !ok && group != "root" {
			return account{}, fmt.Errorf("the image has no group %q: write one from its /etc/group, or a number", group)
		}
	case row != nil:
		a.Group, _, _ = lookUp(nil, row[3])
		for _, g := range groups {
			if id, _, ok := lookUp(nil, g[2]); ok && slices.Contains(strings.Split(g[3], ","), row[0]) {
				a.Groups = append(a.Groups, id)
			}
		}
	}
	return a, nil
}

// join adds groups, by their names or numbers.
func (a *account) join(names []string, groups [][]string) error {
	for _, name := range names {
		other, err := findAccount(":"+name, nil, groups)
		if err != nil {
			return err
		}
		a.Groups = append(a.Groups, other.Group)
	}
	return nil
}
