package named

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// This file has the rows of hashicorp/kubernetes. These types have none:
//
//   - kubernetes_certificate_signing_request reads nothing, so its import succeeds for any name.
//   - kubernetes_env manages a part of an object, and its read does not report a missing one.
//   - The provider cannot import the rest, such as kubernetes_endpoint_slice_v1, kubernetes_labels and kubernetes_config_map_v1_data.

const kubernetes = "kubernetes"

// kind is a kind of object. types are the resource types that manage it, without their prefix.
type kind struct{ apiVersion, name, types string }

var namespacedKinds = []kind{
	{"v1", "ConfigMap", "config_map config_map_v1"},
	{"batch/v1beta1", "CronJob", "cron_job"},
	{"batch/v1", "CronJob", "cron_job_v1"},
	{"apps/v1", "DaemonSet", "daemonset daemon_set_v1"},
	{"apps/v1", "Deployment", "deployment deployment_v1"},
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
	{"v1", "ServiceAccount", "service_account service_account_v1 default_service_account default_service_account_v1"},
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

// successors replace the types that read a beta version of an API. Current servers lack those versions, and answer as if the
// object did not exist.
var successors = map[string]string{
	"cron_job": "cron_job_v1", "csi_driver": "csi_driver_v1", "ingress": "ingress_v1", "pod_disruption_budget": "pod_disruption_budget_v1",
	"horizontal_pod_autoscaler": "horizontal_pod_autoscaler_v2", "horizontal_pod_autoscaler_v2beta2": "horizontal_pod_autoscaler_v2",
}

// objectNotFound is how the API server reports a missing object to the three imports that read. It must be the server's whole
// message, because a denial ends in the same words if the user is bound to a role that does not exist.
var objectNotFound = regexp.MustCompile(`( from Kubernetes| from API| import policy "[^"]+"):?\s+[\w.-]+ "[^"]+" not found$`)

func kubernetesRows() map[string]*Row {
	rows := map[string]*Row{"kubernetes_manifest": manifestRow()}
	for _, k := range slices.Concat(namespacedKinds, clusterKinds) {
		for typeName := range strings.FieldsSeq(k.types) {
			rows["kubernetes_"+typeName] = typedRow(k, typeName)
		}
	}
	return rows
}

func typedRow(k kind, typeName string) *Row {
	row := &Row{Provider: kubernetes, ID: "{name}", Absent: objectNotFound, restore: restoreObject}
	name := Part{Name: "name", Paths: []string{"metadata.name"}}
	if strings.HasPrefix(typeName, "default_service_account") {
		name.Default = "default"
	}
	row.Parts = []Part{{Name: "apiVersion", Default: k.apiVersion}, {Name: "kind", Default: k.name}, name}
	if slices.Contains(namespacedKinds, k) {
		row.ID, row.Parts = "{namespace}/{name}", append(row.Parts, Part{Name: "namespace", Paths: []string{"metadata.namespace"}, Default: "default"})
	}
	if successor := successors[typeName]; successor != "" {
		row.Successor = "kubernetes_" + successor
	}
	switch k.name {
	case "Secret":
		row.restore, row.content = restoreSecret, secretContent
	case "ValidatingAdmissionPolicy":
		row.restore = restorePolicy
	}
	return row
}

func manifestRow() *Row {
	part := func(name, path string) Part {
		return Part{Name: name, Paths: []string{"manifest." + path, "object." + path}, IsOptional: name == "namespace"}
	}
	return &Row{
		Provider: kubernetes, ID: "apiVersion={apiVersion},kind={kind},[namespace={namespace},]name={name}", PlanReads: true,
		Parts:  []Part{part("apiVersion", "apiVersion"), part("kind", "kind"), part("namespace", "metadata.namespace"), part("name", "metadata.name")},
		Absent: objectNotFound, MarksImports: true, ImportReads: true, restore: restoreManifest, content: manifestContent,
	}
}

// kubernetesObject leaves out the version of the API, because an object has all versions of its group.
func kubernetesObject(n Name) Object {
	return Object{path.Join(path.Dir(n.Parts["apiVersion"]), n.Parts["kind"]), path.Join(n.Parts["namespace"], n.Parts["name"])}
}

// Remedy says what to do about a failed read of a kind that the server does not know, and is otherwise "". Such an object is not
// absent: it may exist in another version of the API, and a plan fails in either case.
func (n Name) Remedy(err error) string {
	if n.row.Provider != kubernetes || !strings.Contains(err.Error(), "no matches for kind") {
		return ""
	}
	return "Correct the apiVersion or the kind, or install the definition of " + n.Parts["kind"] + " on the server"
}
