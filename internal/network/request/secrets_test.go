package request

import "testing"

func TestMentionsSecret_IgnoresOnlyWhatIsShownToBeEmpty(t *testing.T) {
	const insert = "INSERT INTO `posts` (`title`, `post_password`, `slug`) VALUES "
	for text, want := range map[string]bool{
		`{"title": "a1b2", "password": ""}`:            false,
		`{"password":"","api_key":null}`:               false,
		`title=a1b2&user%5Bpassword%5D=&x=1`:           false,
		`title=a1b2&password=`:                         false,
		"UPDATE posts SET `post_password` = '', a = 1": false,
		insert + `('it\'s, (1)', '', 'x')`:             false,
		insert + `(f(1, 2), NULL, 'x'), ('b','','y')`:  false,
		insert + `('a', '', 'the text is cut off`:      false,

		`{"password": "hunter22"}`:                  true,
		`{"password": "", "token": "hunter22"}`:     true,
		`{"password": "", "password2": "hunter2"}`:  true,
		`{"password": nullish22}`:                   true,
		`password=hunter22&title=`:                  true,
		`password=""hunter22`:                       true,
		`/login`:                                    true,
		`SET password = '''hunter22'`:               true,
		insert + `('', 'hunter22', '')`:             true,
		insert + `('a', '', 'x'), ('', 'pw22', '')`: true,
		insert + `('a', '', 'my password is pw22')`: true,
		insert + `(?, ?, ?)`:                        true,
		insert + `('the text is cut off`:            true,
		insert + `('a', ''`:                         true,
	} {
		if got := MentionsSecret([]byte(text)); got != want {
			t.Errorf("%s: got %v", text, got)
		}
	}
}
