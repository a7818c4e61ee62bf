package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/kv/httpclient"
	"whitewater/pkg/kv/overview"
)

const (
	// viewTimeout is how long to wait for the first node to report the cluster's status. The client gives up a frozen node sooner.
	viewTimeout = overview.MaxWait + 5*time.Second
	// viewGrace is how much longer to wait for the other nodes, besides the time that they wait for their peers.
	viewGrace = 500 * time.Millisecond
)

// view asks all nodes in --url and merges their answers.
func (s *session) view(ctx context.Context) (overview.Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, viewTimeout)
	defer cancel()
	views, errs := make([]overview.Cluster, len(s.urls)), make([]error, len(s.urls))
	var questions sync.WaitGroup
	for i, at := range s.urls {
		questions.Go(func() {
			views[i], errs[i] = viewOf(ctx, s.connect(at))
			if errs[i] == nil {
				time.AfterFunc(peerWait(views[i])+viewGrace, cancel)
			}
		})
	}
	questions.Wait()
	var good []overview.Cluster
	for i, v := range views {
		if errs[i] == nil {
			good = append(good, v)
		}
	}
	if len(good) == 0 {
		return overview.Cluster{}, worst(errs)
	}
	if !s.named {
		return overview.Merge(withoutNeighbours(good)), nil
	}
	merged := overview.Merge(good)
	merged.Problems = append(merged.Problems, s.refusals(errs)...)
	return merged, nil
}

// withoutNeighbours leaves out the views of clusters that only share the default ports with the first, and have met no second cluster.
func withoutNeighbours(views []overview.Cluster) []overview.Cluster {
	hasMetSecond := func(n overview.Node) bool { return n.State != nil && n.SecondCluster != nil }
	return slices.DeleteFunc(slices.Clone(views), func(v overview.Cluster) bool {
		return v.ID != views[0].ID && !slices.ContainsFunc(v.Nodes, hasMetSecond)
	})
}

// refusals returns a problem for each address that has answered with something other than a view. errs has the error of each address.
func (s *session) refusals(errs []error) []string {
	var problems []string
	for i, err := range errs {
		isSilent := httpclient.Unreachable(err) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
		if err != nil && !isSilent {
			problems = append(problems, fmt.Sprintf("%s gave no status: %s.", s.urls[i], s.explain(err)))
		}
	}
	return problems
}

// peerWait returns how long the node that gave a view waits for its peers. Older releases do not say it, and wait half a second.
func peerWait(view overview.Cluster) time.Duration {
	return time.Duration(cmp.Or(view.WaitMS, 500)) * time.Millisecond
}

// viewOf returns the status of the cluster as one node sees it.
func viewOf(ctx context.Context, node *httpclient.Client) (view overview.Cluster, err error) {
	response, err := node.Do(ctx, httpclient.Request{Method: http.MethodGet, Path: "/v1/nodes"})
	if err != nil {
		return view, err
	}
	defer response.Body.Close()
	if err := json.NewDecoder(response.Body).Decode(&view); err != nil || len(view.Nodes) == 0 {
		return view, fmt.Errorf("%s did not return the status of a cluster: check that --url names a raftnode of this version", response.Request.URL.Host)
	}
	return view, nil
}

// worst returns the most useful error. It prefers an error from a node that could be reached.
func worst(errs []error) error {
	for _, err := range errs {
		if !httpclient.Unreachable(err) {
			return err
		}
	}
	return errs[0]
}
