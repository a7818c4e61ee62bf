package system

import (
	"go.yaml.in/yaml/v4"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/system"
)

type (
	Ability       = system.Ability
	Action        = system.Action
	Arguments     = system.Arguments
	Attachment    = system.Attachment
	Build         = system.Build
	Call          = system.Call
	Choice        = system.Choice
	Cluster       = system.Cluster
	Container     = system.Container
	Dependencies  = system.Dependencies
	Events        = system.Events
	FixedGroups   = system.FixedGroups
	Healthcheck   = system.Healthcheck
	Heartbeat     = system.Heartbeat
	Hook          = system.Hook
	Init          = system.Init
	List          = system.List
	MetricRule    = system.MetricRule
	Mutant        = system.Mutant
	Node          = system.Node
	Output        = system.Output
	Pinned        = system.Pinned
	Place         = system.Place
	Process       = system.Process
	Prometheus    = system.Prometheus
	PublishedPort = system.PublishedPort
	Ready         = system.Ready
	Role          = system.Role
	Roles         = system.Roles
	Setting       = system.Setting
	Status        = system.Status
	System        = system.System
	Tests         = system.Tests
	Timer         = system.Timer
	Timers        = system.Timers
	TmpfsOptions  = system.TmpfsOptions
	Traits        = system.Traits
	Ulimit        = system.Ulimit
	Up            = system.Up
	Volume        = system.Volume
)

const (
	ActionAdd        = system.ActionAdd
	ActionCompact    = system.ActionCompact
	ActionMembers    = system.ActionMembers
	ActionRemove     = system.ActionRemove
	ActionResign     = system.ActionResign
	ActionSnapshot   = system.ActionSnapshot
	ActionTransfer   = system.ActionTransfer
	Applied          = system.Applied
	CheckQuorum      = system.CheckQuorum
	ClientFaults     = system.ClientFaults
	Clients          = system.Clients
	Commit           = system.Commit
	Completed        = system.Completed
	Copies           = system.Copies
	DNS              = system.DNS
	Data             = system.Data
	Disk             = system.Disk
	DynamicAddresses = system.DynamicAddresses
	Elections        = system.Elections
	EventLog         = system.EventLog
	FixedLeader      = system.FixedLeader
	Flags            = system.Flags
	GoClient         = system.GoClient
	Groups           = system.Groups
	Healthy          = system.Healthy
	Heartbeats       = system.Heartbeats
	Leader           = system.Leader
	Loss             = system.Loss
	MachineLimit     = system.MachineLimit
	Maelstrom        = system.Maelstrom
	MainProcess      = system.MainProcess
	Majority         = system.Majority
	// Deprecated: Use [MachineLimit].
	MaxMachines          = system.MaxMachines
	MaxSwitchedNodes     = system.MaxSwitchedNodes
	Messages             = system.Messages
	MostLongestTimeout   = system.MostLongestTimeout
	NoLoad               = system.NoLoad
	OnLeader             = system.OnLeader
	OnTarget             = system.OnTarget
	OnlyHealth           = system.OnlyHealth
	OtherProcesses       = system.OtherProcesses
	Packets              = system.Packets
	Peers                = system.Peers
	ProcessStart         = system.ProcessStart
	ProcessStop          = system.ProcessStop
	Processes            = system.Processes
	Proxy                = system.Proxy
	PullAlways           = system.PullAlways
	PullMissing          = system.PullMissing
	PullNever            = system.PullNever
	Receiving            = system.Receiving
	RestartAlways        = system.RestartAlways
	RestartNo            = system.RestartNo
	RestartOnFailure     = system.RestartOnFailure
	RestartUnlessStopped = system.RestartUnlessStopped
	Services             = system.Services
	Snapshots            = system.Snapshots
	StableLeader         = system.StableLeader
	Started              = system.Started
	SurvivesDamage       = system.SurvivesDamage
	SurvivesFailedSync   = system.SurvivesFailedSync
	Term                 = system.Term
	TestCommands         = system.TestCommands
	Upkeep               = system.Upkeep
	UsualFailover        = system.UsualFailover
	UsualPatience        = system.UsualPatience
)

func Abilities() []Ability { return system.Abilities() }

func Can(action string) Ability { return system.Can(action) }

func FromCompose(name string, file *yaml.Node, tests string) (*System, error) {
	return system.FromCompose(name, file, tests)
}

func HasProcess(name string) Ability { return system.HasProcess(name) }

func HasRole(name string) Ability { return system.HasRole(name) }

func HasSetting(name string) Ability { return system.HasSetting(name) }

func IsNodeName(name string) bool { return system.IsNodeName(name) }

func IsServiceName(name string) bool { return system.IsServiceName(name) }

func IsSysctl(name string) bool { return system.IsSysctl(name) }

func IsUpkeep(action string) bool { return system.IsUpkeep(action) }

func MaxNodes(s *System) int { return system.MaxNodes(s) }

func NodeNames(s *System, nodes int) []string { return system.NodeNames(s, nodes) }

func Parse(name string, text []byte) (*System, error) { return system.Parse(name, text) }

func ParseTmpfsOptions(text string) (TmpfsOptions, error) { return system.ParseTmpfsOptions(text) }

func ParseWithSuite(name string, text []byte, tests, suite string) (*System, error) {
	return system.ParseWithSuite(name, text, tests, suite)
}

func ParseWithTests(name string, text []byte, tests string) (*System, error) {
	return system.ParseWithTests(name, text, tests)
}

func PortName(number int) string { return system.PortName(number) }

func Unmarshal(text []byte) (*System, error) { return system.Unmarshal(text) }

func Variables(env map[string]string) []string { return system.Variables(env) }
