package chaos

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"time"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/chaos/trigger"
)

// Deprecated: Use the types of packages event, fault and link.
type (
	Event              = event.Event
	ConnectionDetail   = event.ConnectionDetail
	FaultDetail        = event.FaultDetail
	LostDetail         = event.LostDetail
	MessageDetail      = event.MessageDetail
	TriggerDetail      = event.TriggerDetail
	EventFilter        = event.Filter
	EventStream        = event.Stream
	Fault              = fault.Fault
	FaultState         = fault.State
	Connection         = link.Connection
	ConnectionObserver = link.ConnectionObserver
	ObservedConnection = link.ObservedConnection
	ObservedFrame      = link.ObservedFrame
	Observer           = link.Observer
	Stall              = link.Stall
	Traffic            = link.Traffic
)

// Deprecated: Use the name on the right. Each is a [Change].
type (
	FaultChange  = AddFault
	FaultName    = RemoveFault
	LinkName     = Delete
	LinkUpdate   = Update
	PresetChange = AddPreset
	ToxicChange  = AddToxic
	ToxicEdit    = UpdateToxic
	ToxicName    = RemoveToxic
)

// Deprecated: Use the constants of package event.
const (
	EventChange            = event.Change
	EventConnectionClosed  = event.ConnectionClosed
	EventConnectionOpened  = event.ConnectionOpened
	EventConnectionRefused = event.ConnectionRefused
	EventFault             = event.Fault
	EventLost              = event.Lost
	EventMessage           = event.Message
	EventTrigger           = event.Trigger
	EventViolation         = event.Violation
)

// Deprecated: Use the constants of package fault.
const (
	DistributionExponential = fault.Exponential
	DistributionNested      = fault.Nested
	DistributionNormal      = fault.Normal
	DistributionPareto      = fault.Pareto
	DistributionUniform     = fault.Uniform
	FaultCorrupt            = fault.Corrupt
	FaultDelay              = fault.Delay
	FaultDrop               = fault.Drop
	FaultDuplicate          = fault.Duplicate
	FaultError              = fault.Error
	FaultHold               = fault.Hold
	FaultReorder            = fault.Reorder
	PresetFlakyWiFi         = fault.FlakyWiFi
	PresetLabLongReordering = fault.LabLongReordering
	PresetLabUnreliable     = fault.LabUnreliable
	PresetSatellite         = fault.Satellite
	PresetWAN               = fault.WAN
)

// Deprecated: Use the constants of package toxic.
const (
	ToxicAcceptDelay  = toxic.AcceptDelay
	ToxicAcceptRefuse = toxic.AcceptRefuse
	ToxicBandwidth    = toxic.Bandwidth
	ToxicCorrupt      = toxic.Corrupt
	ToxicLatency      = toxic.Latency
	ToxicLimitData    = toxic.LimitData
	ToxicNoop         = toxic.Noop
	ToxicPacketLoss   = toxic.PacketLoss
	ToxicResetPeer    = toxic.ResetPeer
	ToxicSlicer       = toxic.Slicer
	ToxicSlowClose    = toxic.SlowClose
	ToxicTimeout      = toxic.Timeout
)

// Deprecated: Use the constants of packages match, trigger and random.
const (
	KindRequest  = match.Request
	KindResponse = match.Response
	PhaseAfter   = trigger.After
	PhaseBefore  = trigger.Before
	DecisionHash = random.Hash
)

// Deprecated: Use [Update].
type ProxyUpdate struct {
	Listen   *string `json:"listen,omitempty"`
	Upstream *string `json:"upstream,omitempty"`
	Enabled  *bool   `json:"enabled,omitempty"`
}

func (u ProxyUpdate) of(name string) Update {
	return Update{Link: name, Listen: u.Listen, Upstream: u.Upstream, Enabled: u.Enabled}
}

// Deprecated: Use [UpdateToxic].
type ToxicUpdate struct {
	Attributes json.RawMessage `json:"attributes,omitempty"`
	Toxicity   *float32        `json:"toxicity,omitempty"`
	DurationMS *int64          `json:"duration_ms,omitempty"`
}

func (u ToxicUpdate) of(link, name string) UpdateToxic {
	return UpdateToxic{Link: link, Name: name, Attributes: u.Attributes, Toxicity: u.Toxicity, DurationMS: u.DurationMS}
}

// Deprecated: Use json.Unmarshal with a []Proxy.
func ReadConfig(text []byte) (proxies []Proxy, err error) {
	err = json.Unmarshal(text, &proxies)
	return proxies, err
}

// ReplayReport is a copy of record.Report. It cannot be an alias, because package record imports this one.
//
// Deprecated: Use record.Report.
type ReplayReport struct {
	Recorded   int         `json:"recorded"`
	Matched    int         `json:"matched"`
	Share      float64     `json:"share"`
	Unrecorded int         `json:"unrecorded"`
	Torn       bool        `json:"torn"`
	Divergence *Divergence `json:"divergence"`
	Steps      int         `json:"steps"`
	Made       int         `json:"made"`
	Failed     []string    `json:"failed"`
	Triggers   struct {
		Recorded int `json:"recorded"`
		Made     int `json:"made"`
	} `json:"triggers"`
}

// Deprecated: Use record.Divergence.
type Divergence struct {
	Key      string            `json:"key"`
	At       time.Duration     `json:"at"`
	Recorded map[string]uint64 `json:"recorded"`
	Now      map[string]uint64 `json:"now"`
}

// Deprecated: Use record.ErrNoReplay.
var ErrNoReplay = &Error{Text: "nothing is being replayed: start chaosproxy with --replay FILE", Status: http.StatusNotFound}

// Deprecated: Use record.Fetch.
func (c *Client) ReplayReport(ctx context.Context) (ReplayReport, error) {
	return get[ReplayReport](ctx, c, "/replay")
}

// errorOf drops a result.
func errorOf[R any](_ R, err error) error { return err }

// Deprecated: Use [Do] with [Create].
func (c *Client) Create(ctx context.Context, p Proxy) (Proxy, error) { return Do(ctx, c, Create(p)) }

// Deprecated: Use [Do] with [Update].
func (c *Client) Update(ctx context.Context, name string, u ProxyUpdate) (Proxy, error) {
	return Do(ctx, c, u.of(name))
}

// Deprecated: Use [Do] with [SetUpstreams].
func (c *Client) SetUpstreams(ctx context.Context, upstreams map[string]string) ([]Proxy, error) {
	return Do(ctx, c, SetUpstreams(upstreams))
}

// Deprecated: Use [Do] with [Delete].
func (c *Client) Delete(ctx context.Context, name string) error {
	return errorOf(Do(ctx, c, Delete{Link: name}))
}

// Deprecated: Use [Do] with [Reset].
func (c *Client) Reset(ctx context.Context) error { return errorOf(Do(ctx, c, Reset{})) }

// Deprecated: Use [Do] with [AddToxic].
func (c *Client) AddToxic(ctx context.Context, link string, t Toxic) (Toxic, error) {
	return Do(ctx, c, AddToxic{Link: link, Toxic: t})
}

// Deprecated: Use [Do] with [UpdateToxic].
func (c *Client) UpdateToxic(ctx context.Context, link, name string, u ToxicUpdate) (Toxic, error) {
	return Do(ctx, c, u.of(link, name))
}

// Deprecated: Use [Do] with [RemoveToxic].
func (c *Client) RemoveToxic(ctx context.Context, link, name string) error {
	return errorOf(Do(ctx, c, RemoveToxic{Link: link, Name: name}))
}

// Deprecated: Use [Do] with [Release].
func (c *Client) Release(ctx context.Context, r Release) (Released, error) { return Do(ctx, c, r) }

// Deprecated: Use [Do] with [AddPreset].
func (c *Client) AddPreset(ctx context.Context, name string, on Targets) (Preset, error) {
	return Do(ctx, c, AddPreset{Targets: on, Name: name})
}

// Deprecated: Use [Do] with [RemovePreset].
func (c *Client) RemovePreset(ctx context.Context, name string) (Preset, error) {
	return Do(ctx, c, RemovePreset{Name: name})
}

// Deprecated: Use [Do] with [PutGroup].
func (c *Client) PutGroup(ctx context.Context, g Group) (Group, error) {
	return Do(ctx, c, PutGroup(g))
}

// Deprecated: Use [Do] with [RemoveGroup].
func (c *Client) RemoveGroup(ctx context.Context, name string) error {
	return errorOf(Do(ctx, c, RemoveGroup{Name: name}))
}

// Deprecated: Use [Do] with [Partition].
func (c *Client) Partition(ctx context.Context, p Partition) (Partition, error) { return Do(ctx, c, p) }

// Deprecated: Use [Do] with [Heal].
func (c *Client) Heal(ctx context.Context, name string) (Partition, error) {
	return Do(ctx, c, Heal{Name: name})
}

// Deprecated: Use [Do] with [HealAll].
func (c *Client) HealAll(ctx context.Context) ([]Partition, error) { return Do(ctx, c, HealAll{}) }

// Deprecated: Use [Do] with [AddWatch].
func (c *Client) AddWatch(ctx context.Context, w Watch) (Watch, error) {
	return Do(ctx, c, AddWatch(w))
}

// Deprecated: Use [Do] with [RemoveWatch].
func (c *Client) RemoveWatch(ctx context.Context, name string) error {
	return errorOf(Do(ctx, c, RemoveWatch{Name: name}))
}

// Deprecated: Use [Do] with [AddTrigger].
func (c *Client) AddTrigger(ctx context.Context, t Trigger) (Trigger, error) {
	return Do(ctx, c, AddTrigger(t))
}

// Deprecated: Use [Do] with [RemoveTrigger].
func (c *Client) RemoveTrigger(ctx context.Context, name string) error {
	return errorOf(Do(ctx, c, RemoveTrigger{Name: name}))
}

// Deprecated: Use [Do] with [Update].
func (c *Client) SetEnabled(ctx context.Context, name string, enabled bool) error {
	return errorOf(Do(ctx, c, Update{Link: name, Enabled: &enabled}))
}

// Deprecated: Use [Do] with [RemoveFault].
func (c *Client) RemoveLinkFault(ctx context.Context, link, name string) error {
	return errorOf(Do(ctx, c, RemoveFault{Link: link, Name: name}))
}

// Deprecated: Use [Do] with [AddFault].
func (c *Client) AddFault(ctx context.Context, on Targets, f Fault) (links []string, err error) {
	added, err := Do(ctx, c, AddFault{Targets: on, Fault: f})
	return added.Links, err
}

// Deprecated: Use [Do] with [AddFault].
func (c *Client) AddLinkFault(ctx context.Context, link string, f Fault) (Fault, error) {
	added, err := Do(ctx, c, AddFault{Targets: OnLinks(link), Fault: f})
	return added.Fault, err
}

// Deprecated: Use [Do] with [RemoveFault].
func (c *Client) RemoveFault(ctx context.Context, name string) (links []string, err error) {
	removed, err := Do(ctx, c, RemoveFault{Name: name})
	return removed.Links, err
}

// Deprecated: Use [Client.LinkFaults].
func (c *Client) LinkFault(ctx context.Context, link, name string) (Fault, error) {
	return get[Fault](ctx, c, "/proxies/"+url.PathEscape(link)+"/faults/"+url.PathEscape(name))
}

// Deprecated: Use the field Toxics of what [Client.Proxy] returns.
func (c *Client) Toxics(ctx context.Context, link string) ([]Toxic, error) {
	p, err := c.Proxy(ctx, link)
	return p.Toxics, err
}

// Deprecated: Use the field Toxics of what [Client.Proxy] returns.
func (c *Client) Toxic(ctx context.Context, link, name string) (Toxic, error) {
	return get[Toxic](ctx, c, "/proxies/"+url.PathEscape(link)+"/toxics/"+url.PathEscape(name))
}

// Deprecated: Use [Do] with [Create].
func (s *Server) Create(p Proxy) (Proxy, error) { return Do(context.Background(), s, Create(p)) }

// Deprecated: Use [Do] with [Update].
func (s *Server) Update(name string, u ProxyUpdate) (Proxy, error) {
	return Do(context.Background(), s, u.of(name))
}

// Deprecated: Use [Do] with [SetUpstreams].
func (s *Server) SetUpstreams(upstreams map[string]string) ([]Proxy, error) {
	return Do(context.Background(), s, SetUpstreams(upstreams))
}

// Deprecated: Use [Do] with [Delete].
func (s *Server) Delete(name string) error {
	return errorOf(Do(context.Background(), s, Delete{Link: name}))
}

// Deprecated: Use [Do] with [Reset].
func (s *Server) Reset() error { return errorOf(Do(context.Background(), s, Reset{})) }

// Deprecated: Use [Do] with [AddToxic].
func (s *Server) AddToxic(link string, t Toxic) (Toxic, error) {
	return Do(context.Background(), s, AddToxic{Link: link, Toxic: t})
}

// Deprecated: Use [Do] with [UpdateToxic].
func (s *Server) UpdateToxic(link, name string, u ToxicUpdate) (Toxic, error) {
	return Do(context.Background(), s, u.of(link, name))
}

// Deprecated: Use [Do] with [RemoveToxic].
func (s *Server) RemoveToxic(link, name string) error {
	return errorOf(Do(context.Background(), s, RemoveToxic{Link: link, Name: name}))
}

// Deprecated: Use [Do] with [Release].
func (s *Server) Release(r Release) (Released, error) { return Do(context.Background(), s, r) }

// Deprecated: Use [Do] with [AddPreset].
func (s *Server) AddPreset(name string, on Targets) (Preset, error) {
	return Do(context.Background(), s, AddPreset{Targets: on, Name: name})
}

// Deprecated: Use [Do] with [RemovePreset].
func (s *Server) RemovePreset(name string) (Preset, error) {
	return Do(context.Background(), s, RemovePreset{Name: name})
}

// Deprecated: Use [Do] with [PutGroup].
func (s *Server) PutGroup(g Group) (Group, error) { return Do(context.Background(), s, PutGroup(g)) }

// Deprecated: Use [Do] with [RemoveGroup].
func (s *Server) RemoveGroup(name string) error {
	return errorOf(Do(context.Background(), s, RemoveGroup{Name: name}))
}

// Deprecated: Use [Do] with [Partition].
func (s *Server) Partition(p Partition) (Partition, error) { return Do(context.Background(), s, p) }

// Deprecated: Use [Do] with [Heal].
func (s *Server) Heal(name string) (Partition, error) {
	return Do(context.Background(), s, Heal{Name: name})
}

// Deprecated: Use [Do] with [HealAll].
func (s *Server) HealAll() ([]Partition, error) { return Do(context.Background(), s, HealAll{}) }

// Deprecated: Use [Do] with [AddWatch].
func (s *Server) AddWatch(w Watch) (Watch, error) { return Do(context.Background(), s, AddWatch(w)) }

// Deprecated: Use [Do] with [RemoveWatch].
func (s *Server) RemoveWatch(name string) error {
	return errorOf(Do(context.Background(), s, RemoveWatch{Name: name}))
}

// Deprecated: Use [Do] with [AddTrigger].
func (s *Server) AddTrigger(t Trigger) (Trigger, error) {
	return Do(context.Background(), s, AddTrigger(t))
}

// Deprecated: Use [Do] with [RemoveTrigger].
func (s *Server) RemoveTrigger(name string) error {
	return errorOf(Do(context.Background(), s, RemoveTrigger{Name: name}))
}

// Deprecated: Use [Server.Apply] with one [AddFault] for each fault.
func (s *Server) AddFaults(on Targets, faults ...Fault) (added []Fault, links []string, err error) {
	var changes Changes
	for _, f := range faults {
		changes = append(changes, AddFault{Targets: on, Fault: f})
	}
	applied, err := s.Apply(changes...)
	if err != nil {
		return nil, nil, err
	}
	for _, result := range applied.Results {
		added, links = append(added, result.(AddedFault).Fault), result.(AddedFault).Links
	}
	return added, links, nil
}

// Deprecated: Use [Do] with [RemoveFault].
func (s *Server) RemoveFaults(link, name string) ([]string, error) {
	removed, err := Do(context.Background(), s, RemoveFault{Link: link, Name: name})
	return removed.Links, err
}

// Deprecated: Use [Server.Proxy].
func (s *Server) Get(name string) (Proxy, error) { return s.Proxy(name) }

// Deprecated: Use [Server.Proxies].
func (s *Server) List() map[string]Proxy { return s.Proxies() }

// Deprecated: Use [Server.Toxic].
func (s *Server) GetToxic(link, name string) (Toxic, error) { return s.Toxic(link, name) }

// Deprecated: Use the field Toxics of what [Server.Proxy] returns.
func (s *Server) Toxics(link string) ([]Toxic, error) {
	p, err := s.Proxy(link)
	return p.Toxics, err
}
