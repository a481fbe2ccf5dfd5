"""Corrections to EKS."""

from typing import Any

from moto.ec2.models import ec2_backends
from moto.eks.responses import EKSResponse

from patching import Method, keep, wrap


@wrap(EKSResponse)
def create_cluster(self: Any, original: Method) -> Any:
    created = original()
    cluster = created.result["cluster"]
    keep(self, cluster, "computeConfig", "storageConfig", "upgradePolicy", "deletionProtection")
    # AWS does not return bootstrapClusterCreatorAdminPermissions.
    cluster.accessConfig = {"authenticationMode": self._get_param("accessConfig", {}).get("authenticationMode", "CONFIG_MAP")}
    cluster.kubernetes_network_config = {"serviceIpv4Cidr": "172.20.0.0/16", **cluster.kubernetes_network_config}
    network = cluster.resources_vpc_config
    ec2 = ec2_backends[self.current_account][self.region]
    if subnets := ec2.describe_subnets(filters={"subnet-id": network.get("subnetIds", [])}):
        network["vpcId"] = subnets[0].vpc_id
    return created
