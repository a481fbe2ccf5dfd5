package named

import (
	"maps"
	"path"
	"regexp"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file has the rows of hashicorp/kubernetes.

const kubernetes = "kubernetes"

// kind is a kind of object. types are the resource types that manage it, without their prefix.
type kind struct{ apiVersion, name, types string }

var namespacedKinds = []kind{
	{"v1", "ConfigMap", "config_map config_map_v1"},
	{"batch/v1beta1", "CronJob", "cron_job"},
	{"batch/v1", "CronJob", "cron_job_v1"},
	{"apps/v1", "DaemonSet", "daemonset daemon_set_v1"},
	{"v1", "ServiceAccount", "default_service_account default_service_account_v1"},
	{"apps/v1", "Deployment", "deployment deployment_v1"},
	{"discovery.k8s.io/v1", "EndpointSlice", "endpoint_slice_v1"},
	{"v1", "Endpoints", "endpoints endpoints_v1"},
	{"autoscaling/v1", "HorizontalPodAutoscaler", "horizontal_pod_autoscaler horizontal_pod_autoscaler_v1"},
	{"autoscaling/v2", "HorizontalPodAutoscaler", "horizontal_pod_autoscaler_v2"},
	{"autoscaling/v2beta2", "HorizontalPodAutoscaler", "horizontal_pod_autoscaler_v2beta2"},
	{"extensions/v1beta1", "Ingress", "ingress"},
	{"networking.k8s.io/v1", "Ingress", "ingress_v1"},
	{"batch/v1", "Job", "job job_v1"},
	{"v1", "LimitRange", "limit_range limit_range_v1"},
	{"networking.k8s.io/v1", "NetworkPolicy", "network_policy network_policy_v1"},
	{"v1", "PersistentVolumeClaim", "persistent_volume_claim persistent_volume_claim_v1"},
	{"v1", "Pod", "pod pod_v1"},
	{"policy/v1beta1", "PodDisruptionBudget", "pod_disruption_budget"},
	{"policy/v1", "PodDisruptionBudget", "pod_disruption_budget_v1"},
	{"v1", "ReplicationController", "replication_controller replication_controller_v1"},
	{"v1", "ResourceQuota", "resource_quota resource_quota_v1"},
	{"rbac.authorization.k8s.io/v1", "Role", "role role_v1"},
	{"rbac.authorization.k8s.io/v1", "RoleBinding", "role_binding role_binding_v1"},
	{"v1", "Secret", "secret secret_v1"},
	{"v1", "Service", "service service_v1"},
	{"v1", "ServiceAccount", "service_account service_account_v1"},
	{"apps/v1", "StatefulSet", "stateful_set stateful_set_v1"},
}

var clusterKinds = []kind{
	{"apiregistration.k8s.io/v1", "APIService", "api_service api_service_v1"},
	{"rbac.authorization.k8s.io/v1", "ClusterRole", "cluster_role cluster_role_v1"},
	{"rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "cluster_role_binding cluster_role_binding_v1"},
	{"storage.k8s.io/v1beta1", "CSIDriver", "csi_driver"},
	{"storage.k8s.io/v1", "CSIDriver", "csi_driver_v1"},
	{"networking.k8s.io/v1", "IngressClass", "ingress_class ingress_class_v1"},
	{"admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", "mutating_webhook_configuration mutating_webhook_configuration_v1"},
	{"v1", "Namespace", "namespace namespace_v1"},
	{"v1", "PersistentVolume", "persistent_volume persistent_volume_v1"},
	{"scheduling.k8s.io/v1", "PriorityClass", "priority_class priority_class_v1"},
	{"node.k8s.io/v1", "RuntimeClass", "runtime_class_v1"},
	{"storage.k8s.io/v1", "StorageClass", "storage_class storage_class_v1"},
	{"admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", "validating_admission_policy_v1"},
	{"admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "validating_webhook_configuration validating_webhook_configuration_v1"},
}

// objectNotFound is how the API server reports a missing object, at the end of the provider's error.
var objectNotFound = regexp.MustCompile(`[\w.]+ "[^"]+" not found$`)

func kubernetesRows() map[string]*Row {
	rows := map[string]*Row{"kubernetes_manifest": manifestRow()}
	name := Part{Name: "name", Paths: []string{"metadata.name"}}
	add := func(kinds []kind, id string, parts ...Part) {
		for _, k := range kinds {
			all := append([]Part{{Name: "apiVersion", Default: k.apiVersion}, {Name: "kind", Default: k.name}}, parts...)
			for _, typeName := range strings.Fields(k.types) {
				rows["kubernetes_"+typeName] = &Row{Provider: kubernetes, ID: id, Parts: all, Absent: objectNotFound}
			}
		}
	}
	add(namespacedKinds, "{namespace}/{name}", Part{Name: "namespace", Paths: []string{"metadata.namespace"}, Default: "default"}, name)
	add(clusterKinds, "{name}", name)
	return rows
}

func manifestRow() *Row {
	part := func(name, path string) Part {
		return Part{Name: name, Paths: []string{"manifest." + path, "object." + path}, IsOptional: name == "namespace"}
	}
	return &Row{
		Provider: kubernetes, ID: "apiVersion={apiVersion},kind={kind},[namespace={namespace},]name={name}", PlanReads: true,
		Parts:  []Part{part("apiVersion", "apiVersion"), part("kind", "kind"), part("namespace", "metadata.namespace"), part("name", "metadata.name")},
		Absent: objectNotFound, MarksImports: true, restore: restoreManifest, content: manifestContent,
	}
}

// restoreManifest keeps the live object, with which the provider's plan compares the manifest.
func restoreManifest(seed, imported tfvalue.Object, _ Configured) tfvalue.Object {
	seed = maps.Clone(seed)
	seed["object"] = imported["object"]
	return seed
}

func manifestContent(value tfvalue.Object, argument string) msgpack.RawMessage {
	if argument != "manifest" {
		return value[argument]
	}
	raw, _ := first(value, []string{"object", "manifest"})
	return raw
}

// kubernetesObject leaves out the version of the API, because an object has all versions of its group.
func kubernetesObject(n Name) Object {
	return Object{path.Join(path.Dir(n.Parts["apiVersion"]), n.Parts["kind"]), path.Join(n.Parts["namespace"], n.Parts["name"])}
}
