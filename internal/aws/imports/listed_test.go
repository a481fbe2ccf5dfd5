package imports

import "testing"

func TestListed(t *testing.T) {
	const mesh, queue = "arn:aws:appmesh:eu-west-1:1:mesh/shop/virtualNode/web", "arn:aws:connect:eu-west-1:1:instance/i/queue/q"
	for _, c := range []struct {
		typeName, arn string
		arguments     map[string]string
		want          Candidate
	}{
		{"aws_appmesh_virtual_node", mesh, map[string]string{"mesh_name": "shop", "name": "web"}, Candidate{ID: "shop/web", Evident: true}},
		{"aws_appmesh_virtual_node", mesh, map[string]string{"mesh_name": "sho", "name": "web"}, Candidate{ID: "sho/web"}},
		{"aws_appmesh_virtual_node", mesh, map[string]string{"mesh_name": "shop", "name": "shop"}, Candidate{ID: "shop/shop"}},
		{"aws_appmesh_virtual_node", mesh, map[string]string{"name": "web"}, Candidate{}},
		{"aws_connect_queue", queue, map[string]string{"instance_id": "i"}, Candidate{ID: "i:q", FromARN: true}},
		{"aws_apprunner_service", queue, nil, Candidate{ID: queue, FromARN: true, Evident: true}},
		{"aws_apprunner_service", "vpc-1", nil, Candidate{}},
		{"aws_vpc", queue, nil, Candidate{}},
	} {
		if got := Listed(c.typeName, c.arn, func(name string) (string, bool) { return c.arguments[name], true }); got != c.want {
			t.Errorf("%s with %v: got %+v, want %+v", c.typeName, c.arguments, got, c.want)
		}
	}
}

func TestRepeats(t *testing.T) {
	for _, c := range []struct {
		name, id string
		want     bool
	}{
		{"arn:aws:ssm:us-east-1:1:parameter/token", "/token", true},
		{"arn:aws:ssm:us-east-1:1:parameter/old-token", "token", false},
		{"arn:aws:s3:us-east-1:1:storage-lens/usage", "1:usage", true},
		{"arn:aws:s3:us-east-1:1:storage-lens/usage", "2:usage", false},
		{"arn:aws:rds:us-east-1:1:db-proxy:prx-1", "db-proxy", false},
		{"key-1", "deploy", false},
		{"acl-1", "acl-1", true},
	} {
		if Repeats(c.name, c.id) != c.want {
			t.Errorf("%s repeats %s: want %v", c.name, c.id, c.want)
		}
	}
}
