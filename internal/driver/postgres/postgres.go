package postgres

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5/pgconn"

	"whitewater/internal/base/named"
	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "postgres",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return &postgres{replicaReads: s.Reads == driver.ReadsAny, isolation: s.Isolation, tls: o.TLS, idle: map[string]*postgresSession{}}, nil
		},
	}
}

type postgres struct {
	replicaReads bool
	isolation    string
	tls          *tls.Config

	mu   sync.Mutex
	idle map[string]*postgresSession // of Ask, by URL
}

// Kinds implements load.Driver.
func (*postgres) Kinds() []load.Kind { return driver.WithTransactions() }

// Connect implements load.Driver.
func (d *postgres) Connect() load.Conn {
	return &postgresConn{replicaReads: d.replicaReads, isolation: d.isolation, tls: d.tls, open: map[string]*postgresSession{}}
}

type postgresConn struct {
	replicaReads bool
	isolation    string
	tls          *tls.Config
	open         map[string]*postgresSession // by URL
}

// Close implements load.Conn.
func (c *postgresConn) Close() {
	for _, s := range c.open {
		s.close()
	}
	clear(c.open)
}

// Do implements load.Conn.
func (c *postgresConn) Do(ctx context.Context, node load.Node, op *load.Operation) (reply load.Reply) {
	s := c.open[node.URL]
	if s == nil {
		var err error
		if s, err = dialPostgres(ctx, node.URL, c.tls); err != nil {
			return driver.ReplyTo(driver.NotApplied(err))
		}
		c.open[node.URL] = s
	}
	usable := true
	if driver.IsTransaction(op) {
		reply, usable = c.transact(ctx, s, op)
	} else {
		reply = driver.ReplyTo(postgresKV{s, c.replicaReads}.execute(ctx, op))
	}
	if !usable || reply.Outcome == load.Unknown || s.conn.IsClosed() {
		s.close()
		delete(c.open, node.URL)
	}
	return reply
}

// postgresSession is one connection to one server.
type postgresSession struct {
	conn     *pgconn.PgConn
	warning  error // of the running statement
	prepared bool  // for transactions
}

func dialPostgres(ctx context.Context, url string, secure *tls.Config) (*postgresSession, error) {
	config, err := pgconn.ParseConfig(url)
	if err != nil {
		return nil, err
	}
	config.Fallbacks = slices.DeleteFunc(config.Fallbacks, func(f *pgconn.FallbackConfig) bool {
		return f.Host != config.Host || f.Port != config.Port
	})
	if secure != nil {
		config.TLSConfig, config.Fallbacks = secure.Clone(), nil
	}
	// After a time-out, pgconn dials again to cancel the statement. That would end the server's wait for its replicas, and show other
	// clients a write that no replica has.
	var connected atomic.Bool
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		if connected.Load() {
			return nil, errors.New("statements are not cancelled")
		}
		return route.Dial(ctx, network, address)
	}
	s := &postgresSession{}
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		if n.SeverityUnlocalized == "WARNING" {
			s.warning = fmt.Errorf("warning: %s", n.Message)
		}
	}
	s.conn, err = pgconn.ConnectConfig(ctx, config)
	connected.Store(true)
	return s, err
}

func (s *postgresSession) close() {
	socket := s.conn.Conn()
	if secured, ok := socket.(*tls.Conn); ok { // its Close would wait for a node that is paused
		socket = secured.NetConn()
	}
	socket.Close() // an error does not matter: nobody waits for a response
}

// run executes one statement. A warning is an error: it is all that tells of a commit that has stopped waiting for its replicas.
func (s *postgresSession) run(ctx context.Context, sql string, args ...string) (*pgconn.Result, error) {
	values := make([][]byte, len(args))
	for i, arg := range args {
		values[i] = []byte(arg)
	}
	s.warning = nil
	result := s.conn.ExecParams(ctx, sql, values, nil, nil, nil).Read()
	if rolledBack(result.Err) {
		return result, driver.NotApplied(result.Err)
	}
	return result, errors.Join(result.Err, s.warning)
}

const undefinedTable = "42P01"

// rolledBack reports whether an error ends a transaction before its commit. Others, such as a shutdown, a lost connection or "statement
// completion unknown" (40003), can come after it. The codes are in appendix A of PostgreSQL's manual.
func rolledBack(err error) bool {
	return slices.Contains([]string{
		"23505", // unique_violation
		"25006", // read_only_sql_transaction
		"40001", // serialization_failure
		"40P01", // deadlock_detected
		"42501", // insufficient_privilege
		"55P03", // lock_not_available
		undefinedTable,
	}, sqlState(err))
}

// sqlState returns the code of a server's error, and "" for any other.
func sqlState(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Code
	}
	return ""
}

// Ask implements driver.Asker. The text is SQL. The fields are the columns of the last statement's first row, and "rows" has all its rows.
func (d *postgres) Ask(ctx context.Context, url, text string) (map[string]any, error) {
	s := d.swapIdle(url, nil)
	if s == nil {
		var err error
		if s, err = dialPostgres(ctx, url, d.tls); err != nil {
			return nil, err
		}
	}
	results, err := s.conn.Exec(ctx, text).ReadAll()
	if err != nil || s.conn.TxStatus() != 'I' { // the next text must not find an open transaction
		s.close()
	} else if other := d.swapIdle(url, s); other != nil {
		other.close()
	}
	if err != nil {
		return nil, err
	}
	answer, rows := map[string]any{}, []any{}
	if len(results) > 0 {
		last := results[len(results)-1]
		for i, cells := range last.Rows {
			row := map[string]any{}
			for j, column := range last.FieldDescriptions {
				if row[column.Name] = postgresValue(column.DataTypeOID, cells[j]); i == 0 {
					answer[column.Name] = row[column.Name]
				}
			}
			rows = append(rows, row)
		}
	}
	if _, taken := answer["rows"]; !taken {
		answer["rows"] = rows
	}
	return answer, nil
}

// swapIdle makes s, which may be nil, the idle session of a URL. It returns the one before.
func (d *postgres) swapIdle(url string, s *postgresSession) *postgresSession {
	d.mu.Lock()
	defer d.mu.Unlock()
	before := d.idle[url]
	if d.idle[url] = s; s == nil {
		delete(d.idle, url)
	}
	return before
}

// Close implements driver.Asker.
func (d *postgres) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.idle {
		s.close()
	}
	clear(d.idle)
}

// postgresValue converts a cell from its text form. The numbers are those of the catalog pg_type.
func postgresValue(oid uint32, cell []byte) any {
	if cell == nil {
		return nil
	}
	switch oid {
	case 16: // bool
		return string(cell) == "t"
	case 20, 21, 23, 26, 700, 701, 1700: // int8, int2, int4, oid, float4, float8, numeric
		return driver.NumberOrText(string(cell))
	case 114, 3802: // json, jsonb
		return named.JSON(string(cell))
	}
	return string(cell)
}
