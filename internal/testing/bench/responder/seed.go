package responder

import (
	"fmt"
	"maps"
	"strconv"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

const trust = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"sts:AssumeRole",` +
	`"Principal":{"Service":"ec2.amazonaws.com"}}]}`

// AddOthers adds n resources of other estates. Each estate has 1,000: a VPC, 50 security groups, 50 roles, 200 subnets,
// 400 rules and 299 log groups. Fifty estates use half of IAM's largest quota of roles.
func (s *Server) AddOthers(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var network string
	var groups []string
	for serial := range n {
		estate, i := fmt.Sprintf("other-%d", serial/1000), serial%1000
		name := fmt.Sprintf("%s-%d", estate, i)
		add := func(kind, typeName, name string, attributes values) string {
			return s.add(kind, name, attributes, values{
				markers.EstateKey: estate, markers.BindingKey: markers.NewBinding("s3/default/" + estate),
				markers.AddressKeys[0]: markers.Escape(fmt.Sprintf(`module.service["s%d"].%s.this`, i, typeName)),
			}).id
		}
		switch {
		case i == 0:
			network, groups = add(vpc, "aws_vpc", "", values{"cidr-block": "10.0.0.0/16", "is-default": "false"}), nil
		case i <= 50:
			groups = append(groups, add(securityGroup, "aws_security_group", "", values{"vpc-id": network, "group-name": name, "description": name}))
		case i <= 100:
			add(role, "aws_iam_role", name, values{"path": "/", "trust": trust})
		case i <= 300:
			add(subnet, "aws_subnet", "", values{"vpc-id": network, "cidr-block": fmt.Sprintf("10.0.%d.0/24", i-101)})
		case i <= 700:
			port := strconv.Itoa(i)
			add(rule, "aws_vpc_security_group_ingress_rule", "", values{
				"group-id": groups[i%len(groups)], "egress": "false", "protocol": "tcp", "from": port, "to": port, "cidr": "10.0.0.0/16",
			})
		default:
			add(logGroup, "aws_cloudwatch_log_group", "/svc/"+name, nil)
		}
	}
}

// LookalikeGroups is the number of security groups in each deployment of AddLookalikes.
const LookalikeGroups = 50

// AddLookalikes adds n resources without ownership tags, in deployments of the sizes that AddOthers has. Their VPCs and
// subnets have the ranges of the modules workload, their groups have its names, and each group has its rule among others.
// Only the VPCs have a tag, Name.
func (s *Server) AddLookalikes(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var network string
	var groups []string
	for serial := range n {
		i := serial % 1000
		name := fmt.Sprintf("other-%d-%d", serial/1000, i)
		switch {
		case i == 0:
			r := s.addVPC("10.0.0.0/16", values{"Name": name})
			network, groups, s.lookalikes = r.id, nil, append(s.lookalikes, r)
		case i <= LookalikeGroups:
			attributes := values{"vpc-id": network, "group-name": fmt.Sprintf("s%d", i-1), "description": "Managed by Terraform"}
			groups = append(groups, s.add(securityGroup, "", attributes, nil).id)
		case i <= 100:
			s.add(role, name, values{"path": "/", "trust": trust}, nil)
		case i <= 300:
			s.add(subnet, "", values{"vpc-id": network, "cidr-block": fmt.Sprintf("10.0.%d.%d/27", (i-101)/8, (i-101)%8*32)}, nil)
		case i <= 700:
			port := strconv.Itoa(443 + (i-301)/len(groups))
			s.add(rule, "", values{
				"group-id": groups[i%len(groups)], "egress": "false", "protocol": "tcp", "from": port, "to": port, "cidr": "10.0.0.0/16",
			}, nil)
		default:
			s.add(logGroup, "/svc/"+name, nil, nil)
		}
	}
}

// UntagLookalikes removes the tags of the VPCs of AddLookalikes, and returns a function that restores them.
func (s *Server) UntagLookalikes() (restore func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changeTags(s.lookalikes, func(r *resource) { r.tags, r.history = nil, nil })
}

// AddNameTags gives each resource with one of these IDs or names a Name tag of its own, which the tagging API shows at once.
// It returns a function that removes those tags.
func (s *Server) AddNameTags(ids []string) (restore func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changeTags(s.find(where("id", ids...)), func(r *resource) {
		s.retag(r, values{"Name": fmt.Sprintf("console-%d", r.serial)}, nil)
		r.history = []tagVersion{{tags: r.tags}}
	})
}

// changeTags returns a function that undoes the change. Its caller holds the lock.
func (s *Server) changeTags(resources []*resource, change func(*resource)) (restore func()) {
	before := map[*resource]resource{}
	for _, r := range resources {
		before[r] = *r
		change(r)
	}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for r, old := range before {
			r.tags, r.history = old.tags, old.history
		}
	}
}

// Copy duplicates the resources with these IDs or names. The copies get new IDs and bindings, and refer to each other.
// Their other text is passed through rename. Copy returns a function that makes the same changes to any text.
func (s *Server) Copy(ids []string, rename func(string) string) func(string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	changed := values{}
	rewrite := func(text string) string {
		for from, to := range changed {
			text = strings.ReplaceAll(text, from, to)
		}
		return rename(text)
	}
	rewriteAll := func(m values) values {
		out := values{}
		for key, value := range m {
			out[key] = rewrite(value)
		}
		return out
	}
	for _, r := range s.find(where("id", ids...)) { // Parents are older, so they come first.
		if binding := r.tags[markers.BindingKey]; binding != "" {
			changed[binding] = markers.NewBinding(markers.BindingLocation(binding))
		}
		twin := s.add(r.kind, rename(r.id), rewriteAll(r.attributes), rewriteAll(r.tags))
		twin.policies = maps.Clone(r.policies)
		switch r.service() {
		case "ec2":
			changed[r.id] = twin.id
		case "iam":
			changed[roleID(r)] = roleID(twin)
		}
	}
	return rewrite
}

// CatchUp makes the tagging API show all changes so far.
func (s *Server) CatchUp() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.all {
		for i := range r.history {
			r.history[i].since = time.Time{}
		}
	}
}

// Size returns the number of resources, including inline policies, and excluding the defaults that come with a VPC.
func (s *Server) Size() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.find(where("kind", vpc, subnet, securityGroup, rule, logGroup, role)) {
		if r.attributes["group-name"] != "default" {
			n += 1 + len(r.policies)
		}
	}
	return n
}

// Addresses returns the address tag of each resource of an estate, by ID or name.
func (s *Server) Addresses(estate string) map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	addresses := values{}
	for _, r := range s.find(where("tag:"+markers.EstateKey, estate)) {
		addresses[r.id] = r.tags[markers.AddressKeys[0]]
	}
	return addresses
}
