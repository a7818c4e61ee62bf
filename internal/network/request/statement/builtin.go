package statement

import (
	"regexp"
	"strings"
)

// These lists add to `harmless`, which cannot grow because the names of requests depend on it. Each word has a space on both sides.
const (
	keywords = " select from where in values value and or not exists as any all some on using join by having over filter group window set sets" +
		" conflict returning insert update materialized limit offset first next between symmetric like ilike rlike regexp to is of for zone xor div" +
		" intersect except rollup cube grouping partition index key match against interval operator straight_join columns overlaps binary" +
		" varying character bit time datetime float system bernoulli repeatable both leading trailing copy with stdin stdout "
	builtIn = " count sum min max avg coalesce now string_agg group_concat bool_and bool_or every any_value mode median std variance corr" +
		" row_number rank dense_rank percent_rank cume_dist ntile lag lead first_value last_value nth_value percentile_cont percentile_disc" +
		" abs ceil ceiling floor trunc truncate mod pow power sqrt exp ln log log2 log10 sign pi sin cos tan asin acos atan atan2 radians degrees" +
		" rand random width_bucket isnull num_nulls num_nonnulls cardinality generate_subscripts isempty bit_and bit_or bit_xor bit_count" +
		" substr substring substring_index left right mid trim ltrim rtrim btrim lpad rpad replace translate overlay reverse position strpos" +
		" locate instr field elt find_in_set split_part starts_with initcap lcase ucase concat_ws format ascii chr strcmp soundex text" +
		" char_length character_length octet_length bit_length string_to_array quote quote_ident quote_literal convert_from convert_to" +
		" encode decode hex unhex conv from_base64 md5 sha1 sha2 sha256 sha512 crc32 hashtext hashtextextended digest hmac crypt gen_salt" +
		" uuid uuidv4 uuidv7 gen_random_uuid uuid_generate_v4 uuid_to_bin bin_to_uuid host inet_aton inet_ntoa" +
		" date year quarter month week day hour minute second weekday yearweek dayofweek dayofmonth dayofyear dayname monthname last_day age" +
		" curdate curtime sysdate utc_date localtimestamp adddate subdate addtime datediff timediff timestampadd timestampdiff time_to_sec" +
		" sec_to_time from_unixtime str_to_date convert_tz make_date make_interval time_bucket daterange tsrange tstzrange int4range int8range" +
		" setweight ts_rank ts_rank_cd ts_headline similarity word_similarity levenshtein unaccent point" +
		" date_add date_sub date_subtract date_bin date_format date_part date_trunc to_char to_date to_number to_timestamp to_days to_seconds" +
		" to_json to_jsonb to_tsvector to_tsquery to_hex to_ascii to_base64 to_regclass to_regtype to_regproc to_regnamespace to_regrole" +
		" current_date current_time current_timestamp current_user current_role current_database current_schema current_schemas current_setting" +
		" clock_timestamp statement_timestamp transaction_timestamp make_timestamp unix_timestamp utc_timestamp pg_last_xact_replay_timestamp" +
		" format_type col_description obj_description pg_typeof pg_size_pretty pg_encoding_to_char "
)

// families matches further functions of the servers and of PostGIS.
var families = regexp.MustCompile(`^((jsonb?|array|regexp|st)_\w+|stddev|(stddev|var)_(pop|samp)|\w+to_tsquery|has_\w+_privilege|` +
	`pg_\w+_(is_visible|size|lsn)|information_schema\.\w+)$`)

// ambiguous matches the part of `harmless` that also fits the functions of applications, such as to_archive and touch_timestamp.
var ambiguous = regexp.MustCompile(`^(date|to|current)_|_timestamp$`)

// unknownFunction returns the first function in a statement that is not known to change nothing; "" if there is none.
func unknownFunction(all tokens) string {
	for i := 1; i+1 < len(all); i++ {
		if all[i+1].text != "(" {
			continue
		}
		name := unquoted(all[i].text)
		if objectName.MatchString(name) && !isBuiltIn(name) && isCall(all, i) {
			return name
		}
	}
	return ""
}

func isBuiltIn(function string) bool {
	name := strings.TrimPrefix(strings.ToLower(function), "pg_catalog.")
	word := " " + name + " "
	isHarmless := harmless.MatchString(name) && !ambiguous.MatchString(name)
	return strings.Contains(keywords, word) || strings.Contains(builtIn, word) || isHarmless || families.MatchString(name)
}

// isCall takes a name before a parenthesis. It is false for a type with its size, and for a table or an alias with its columns.
func isCall(all tokens, at int) bool {
	if isOneOf(all[at-1].text, "AS", "INTO", "COPY", "ORDINALITY", ")", ":") {
		return false
	}
	rest := all[at+2+len(all[at+1:].inside()):]
	isInWith := rest.startsWith("AS", "(") || rest.startsWith("AS", "MATERIALIZED") || rest.startsWith("AS", "NOT")
	return !isInWith || isOneOf(all[at-1].text, "FROM", "JOIN", "LATERAL")
}
