package mongodb

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/event"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "mongodb",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return &mongoDB{concerns: newMongoConcerns(s), asked: mongoClients{tls: o.TLS}}, nil
		},
	}
}

type mongoDB struct {
	concerns mongoConcerns
	asked    mongoClients
}

// Kinds implements load.Driver.
func (*mongoDB) Kinds() []load.Kind { return load.Kinds() }

// Connect implements load.Driver.
func (d *mongoDB) Connect() load.Conn {
	return &mongoConn{concerns: d.concerns, clients: mongoClients{tls: d.asked.tls}}
}

type mongoConn struct {
	concerns mongoConcerns
	clients  mongoClients
}

// Close implements load.Conn.
func (c *mongoConn) Close() { c.clients.close() }

// Renew implements load.Renewer. The library never gives a command the response to an earlier one.
func (*mongoConn) Renew() {}

// Do implements load.Conn.
func (c *mongoConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	client, err := c.clients.of(ctx, node.URL)
	if err != nil {
		return driver.ReplyTo(driver.NotApplied(err))
	}
	return driver.ReplyTo(mongoKV{client.Database("whitewater"), c.concerns}.execute(ctx, op))
}

// mongoClients has a client for each node. None of them calls another node, or repeats a command.
type mongoClients struct {
	tls *tls.Config

	mu    sync.Mutex
	byURL map[string]*mongo.Client
}

// mongoPatience is how long a command waits for a node that the library cannot reach.
const mongoPatience = 250 * time.Millisecond

// sentKey is the key of an *atomic.Bool in a context. It is set before a command is sent.
type sentKey struct{}

func (c *mongoClients) of(ctx context.Context, url string) (*mongo.Client, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if client := c.byURL[url]; client != nil {
		return client, nil
	}
	monitor := &event.CommandMonitor{Started: func(ctx context.Context, _ *event.CommandStartedEvent) {
		if sent, ok := ctx.Value(sentKey{}).(*atomic.Bool); ok {
			sent.Store(true)
		}
	}}
	settings := options.Client().ApplyURI(url).SetDialer(route.Of(ctx)) // the library dials in the background
	if c.tls != nil {
		settings.SetTLSConfig(c.tls.Clone())
	}
	client, err := mongo.Connect(settings.SetDirect(true).SetMonitor(monitor).
		SetRetryWrites(false).SetRetryReads(false).SetMaxAdaptiveRetries(0).
		SetServerMonitoringMode(options.ServerMonitoringModePoll).SetServerSelectionTimeout(mongoPatience).SetConnectTimeout(2 * time.Second))
	if err != nil {
		return nil, err
	}
	if c.byURL == nil {
		c.byURL = map[string]*mongo.Client{}
	}
	c.byURL[url] = client
	return client, nil
}

func (c *mongoClients) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	ended, cancel := context.WithCancel(context.Background())
	cancel() // so that it does not wait for a node that is paused
	for _, client := range c.byURL {
		client.Disconnect(ended) // an error does not matter: nobody waits for a response
	}
	clear(c.byURL)
}

// runMongo sends one command, and decodes its response.
func runMongo(ctx context.Context, db *mongo.Database, command bson.D, response any) error {
	var sent atomic.Bool
	err := db.RunCommand(context.WithValue(ctx, sentKey{}, &sent), command).Decode(response)
	if err != nil && (!sent.Load() || turnedAway(err)) {
		return driver.NotApplied(err)
	}
	return err
}

// turnedAway reports whether a node did not begin a command because it is not the primary. A primary that steps down during a command
// has other codes, and an error of the write concern says nothing about the write.
func turnedAway(err error) bool {
	e, ok := errors.AsType[mongo.CommandError](err)
	return ok && e.Raw.Lookup("writeConcernError").IsZero() && slices.Contains([]int32{
		10107, // NotWritablePrimary
		13435, // NotPrimaryNoSecondaryOk
		13436, // NotPrimaryOrSecondary
	}, e.Code)
}

// isDuplicate reports whether a write failed only because its key exists.
func isDuplicate(err error) bool {
	e, ok := errors.AsType[mongo.WriteException](err)
	return ok && e.WriteConcernError == nil && mongo.IsDuplicateKeyError(err)
}

// Ask implements driver.Asker. The text is a command in JSON, for the database "admin" or the one in its field "$db".
func (d *mongoDB) Ask(ctx context.Context, url, text string) (map[string]any, error) {
	var command, response bson.D
	if err := bson.UnmarshalExtJSON([]byte(text), false, &command); err != nil {
		return nil, fmt.Errorf(`write the command in JSON, such as {"hello": 1}: %w`, err)
	}
	database := "admin"
	if i := slices.IndexFunc(command, func(e bson.E) bool { return e.Key == "$db" }); i >= 0 {
		database, command = fmt.Sprint(command[i].Value), slices.Delete(command, i, i+1)
	}
	client, err := d.asked.of(ctx, url)
	if err != nil {
		return nil, err
	}
	if err := runMongo(ctx, client.Database(database), command, &response); err != nil {
		return nil, err
	}
	return mongoFields(response), nil
}

// Close implements driver.Asker.
func (d *mongoDB) Close() { d.asked.close() }

func mongoFields(document bson.D) map[string]any {
	all := map[string]any{}
	for _, e := range document {
		all[e.Key] = mongoValue(e.Value)
	}
	return all
}

// mongoValue converts a value to the types of expressions. A timestamp has the fields t and i, and a date is in milliseconds.
func mongoValue(value any) any {
	switch v := value.(type) {
	case bson.D:
		return mongoFields(v)
	case bson.A:
		list := make([]any, len(v))
		for i := range v {
			list[i] = mongoValue(v[i])
		}
		return list
	case int32:
		return int(v)
	case int64:
		return int(v)
	case bson.DateTime:
		return int(v)
	case bson.Timestamp:
		return map[string]any{"t": int(v.T), "i": int(v.I)}
	case bson.ObjectID:
		return v.Hex()
	}
	return value
}
