package mongodb

import (
	"cmp"
	"context"
	"strconv"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"

	"whitewater/internal/driver"
	"whitewater/pkg/harness/load"
)

const mongoCollection = "kv"

// mongoConcerns say what clients demand of MongoDB.
type mongoConcerns struct {
	write        any // a number of nodes, or "majority"
	read         string
	replicaReads bool
}

func newMongoConcerns(s driver.Spec) mongoConcerns {
	c := mongoConcerns{write: driver.ConcernMajority, read: cmp.Or(s.ReadConcern, driver.ConcernLinearizable), replicaReads: s.Reads == driver.ReadsAny}
	if nodes, err := strconv.Atoi(s.WriteConcern); err == nil {
		c.write = nodes
	}
	return c
}

// mongoKV keeps each key in a document {_id: key, v: value}.
type mongoKV struct {
	db       *mongo.Database
	concerns mongoConcerns
}

func (kv mongoKV) execute(ctx context.Context, op *load.Operation) (err error) {
	key := bson.M{"_id": op.Key}
	update := func(filter bson.M, change any, upsert bool) (bool, error) {
		return kv.write(ctx, "update", "updates", bson.M{"q": filter, "u": change, "upsert": upsert})
	}
	set := bson.M{"$set": bson.M{"v": op.Input}}
	switch op.Kind {
	case load.Get:
		op.Output, op.Found, err = kv.read(ctx, op.Key)
	case load.Put, load.Append:
		var change any = set
		if op.Kind == load.Append {
			longer := bson.M{"$concat": bson.A{bson.M{"$ifNull": bson.A{"$v", ""}}, bson.M{"$literal": op.Input}}}
			change = bson.A{bson.M{"$set": bson.M{"v": longer}}}
		}
		if _, err = update(key, change, true); isDuplicate(err) {
			err = driver.NotApplied(err)
		}
	case load.Delete:
		op.Found, err = kv.writeIf(ctx, op.Key, func(_ string, found bool) bool { return found }, func() (bool, error) {
			return kv.write(ctx, "delete", "deletes", bson.M{"q": key, "limit": 1})
		})
	case load.CAS:
		op.Swapped, err = kv.writeIf(ctx, op.Key, func(value string, _ bool) bool { return value == op.ExpectValue }, func() (bool, error) {
			if op.ExpectValue == "" {
				return kv.write(ctx, "insert", "documents", bson.M{"_id": op.Key, "v": op.Input})
			}
			return update(bson.M{"_id": op.Key, "v": op.ExpectValue}, set, false)
		})
	}
	return err
}

// writeIf makes a write that has a condition. A write that changes nothing needs no other node, so a deposed primary can answer it from
// old data, whatever the write concern. Therefore a read must confirm that the condition does not hold.
func (kv mongoKV) writeIf(ctx context.Context, key string, holds func(string, bool) bool, write func() (bool, error)) (bool, error) {
	for {
		if changed, err := write(); changed || err != nil && !isDuplicate(err) {
			return changed, err
		}
		value, found, err := kv.read(ctx, key)
		if err != nil {
			return false, driver.NotApplied(err)
		}
		if !holds(value, found) {
			return false, nil
		}
	}
}

// write sends a command with one statement, and reports whether that found or made a document.
func (kv mongoKV) write(ctx context.Context, command, list string, statement bson.M) (bool, error) {
	var response struct{ N int }
	err := runMongo(ctx, kv.db, bson.D{
		{Key: command, Value: mongoCollection},
		{Key: list, Value: bson.A{statement}},
		{Key: "writeConcern", Value: bson.M{"w": kv.concerns.write}},
	}, &response)
	return err == nil && response.N > 0, err
}

func (kv mongoKV) read(ctx context.Context, key string) (value string, found bool, err error) {
	// Over a direct connection, a secondary serves all reads but linearizable ones.
	if kv.concerns.read != driver.ConcernLinearizable && !kv.concerns.replicaReads {
		var hello struct {
			Primary bool `bson:"isWritablePrimary"`
		}
		if err := runMongo(ctx, kv.db, bson.D{{Key: "hello", Value: 1}}, &hello); err != nil || !hello.Primary {
			return "", false, driver.NotApplied(cmp.Or(err, driver.ErrReplica))
		}
	}
	var response struct {
		Cursor struct {
			Documents []struct{ V string } `bson:"firstBatch"`
		}
	}
	err = runMongo(ctx, kv.db, bson.D{
		{Key: "find", Value: mongoCollection},
		{Key: "filter", Value: bson.M{"_id": key}},
		{Key: "readConcern", Value: bson.M{"level": kv.concerns.read}},
	}, &response)
	if err != nil || len(response.Cursor.Documents) == 0 {
		return "", false, err
	}
	return response.Cursor.Documents[0].V, true, nil
}
