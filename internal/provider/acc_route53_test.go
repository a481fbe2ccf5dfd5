package provider_test

import "testing"

func TestAccRoute53Zone_basic(t *testing.T) { testAccBasic(t, testAccZone) }

func TestAccRoute53Zone_disappears(t *testing.T) { testAccDisappears(t, testAccZone) }

func TestAccRoute53Zone_lostState(t *testing.T) { testAccLostState(t, testAccZone) }

var testAccZone = &testAccResource{
	typeName:  "estate_route53_zone",
	arguments: `name = "${local.name}.test"`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"name_servers.#": "4"},
	},
	updated: testAccStage{
		arguments: `
			comment = "updated"
			tags    = { Stage = "updated" }`,
		want: map[string]string{"comment": "updated"},
	},
}

func TestAccRoute53Record_basic(t *testing.T) { testAccBasic(t, testAccRecord) }

func TestAccRoute53Record_disappears(t *testing.T) { testAccDisappears(t, testAccRecord) }

func TestAccRoute53Record_lostState(t *testing.T) { testAccLostState(t, testAccRecord) }

var testAccRecord = &testAccResource{
	typeName:   "estate_route53_record",
	parents:    []*testAccResource{testAccZone},
	untaggable: true,
	arguments: `
		zone_id = estate_route53_zone.test.zone_id
		name    = "www.${local.name}.test"
		type    = "A"`,
	created: testAccStage{
		arguments: `
			ttl     = 60
			records = ["192.0.2.1"]`,
		want: map[string]string{"fqdn": "www.testacc-.+", "records.0": "192.0.2.1"},
	},
	updated: testAccStage{
		arguments: `
			ttl     = 300
			records = ["192.0.2.2", "192.0.2.3"]`,
		want: map[string]string{"ttl": "300", "records.#": "2"},
	},
}
