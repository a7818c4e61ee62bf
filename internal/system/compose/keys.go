package compose

import (
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/tree"
)

// honoured returns the keys that this package or compose-go reads. Where only some values work, the code that reads the key says so.
func honoured() (all []tree.Path) {
	for prefix, keys := range map[string]string{
		"": "name include volumes.*.name configs.*.name configs.*.file configs.*.content configs.*.environment secrets.*.name secrets.*.file secrets.*.environment",
		"services.*.": `image pull_policy platform command entrypoint environment.* env_file.[].* user group_add working_dir read_only tmpfs init
			container_name hostname extra_hosts.* links network_mode expose ports.[].* profiles extends.* restart scale stop_signal stop_grace_period
			tty stdin_open sysctls.* shm_size mem_limit configs.[].source configs.[].target secrets.[].source secrets.[].target
			post_start.[].command post_start.[].user post_start.[].working_dir post_start.[].environment.*`,
		"services.*.ulimits.*.":    "soft hard",
		"services.*.build.":        "context dockerfile args.* target",
		"services.*.depends_on.*.": "condition required restart", // restart is only about Docker's own commands
		"services.*.deploy.":       "replicas restart_policy.condition resources.limits.memory",
		"services.*.healthcheck.":  "test interval timeout retries start_period start_interval disable",
		"services.*.networks.*.":   "aliases ipv4_address priority",
		"services.*.volumes.[].":   "type source target read_only consistency bind.create_host_path bind.selinux volume.labels tmpfs.size tmpfs.mode",
		"networks.*.":              "name driver internal attachable ipam.driver ipam.config.[].subnet ipam.config.[].ip_range ipam.config.[].gateway",
	} {
		for key := range strings.FieldsSeq(keys) {
			all = append(all, tree.Path(prefix+key))
		}
	}
	return all
}

// refusal names keys that cannot be ignored, because that would change a service's behaviour.
type refusal struct {
	keys   []string
	remedy string
}

func refusedKeys() []refusal {
	return []refusal{
		{[]string{"volumes_from"}, "name the volumes in both services"},
		{[]string{"volumes.volume.subpath"}, "use a volume of its own"},
		{[]string{"pre_start"}, "move the command into the entrypoint, or into a service that runs once"},
		{[]string{"build.dockerfile_inline", "build.additional_contexts", "build.secrets", "build.ssh"}, "build the image first, and name it under image"},
		{[]string{"use_api_socket", "devices", "gpus", "provider", "models", "pid", "credential_spec"}, leaveOut},
	}
}

// remedy returns what to write in place of a refused key; "" for a key that can be ignored.
func remedy(key string) string {
	for _, r := range refusedKeys() {
		if slices.Contains(r.keys, key) {
			return r.remedy
		}
	}
	return ""
}

const leaveOut = "remove it, or leave the service out with --without"

// reportOthers names each key that is not honoured, unless its service does not start.
func (r *reader) reportOthers(all []loader.UnsupportedAttribute) {
	for _, one := range all {
		parts := slices.DeleteFunc(one.Path.Parts(), func(part string) bool { return part == tree.PathMatchList })
		key, service := tree.NewPath(parts...).String(), ""
		if parts[0] == "services" && len(parts) > 2 {
			key, service = tree.NewPath(parts[2:]...).String(), tree.Path(parts[1]).String()
		}
		switch _, starts := r.Services[service]; {
		case service != "" && !starts:
		case one.Path.Matches("volumes.*.driver") && one.Value == "local": // the default
		case remedy(key) != "":
			r.refuse(service, key, remedy(key))
		default:
			r.ignore(service, key)
		}
	}
}

func (r *reader) refuse(service, what, remedy string) {
	r.refusals.add(what+" is not supported: "+remedy, service)
}

func (r *reader) ignore(service, what string) { r.warnings.add(what+" is ignored", service) }
