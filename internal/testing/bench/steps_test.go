package main

import "testing"

func TestOnlyTheOriginalIDCountsAsAdopted(t *testing.T) {
	const plan = "  # aws_vpc.main will be created\n  + resource \"aws_vpc\" \"main\" {\n      + owner_id = \"1\"\n      + id       = "
	for output, adopted := range map[string]bool{plan + `"vpc-1"`: true, plan + `"vpc-2"`: false, plan + "(known after apply)": false, "": false} {
		if err := verifyAdoptions(nil, output, map[string]string{"aws_vpc.main": "vpc-1"}); (err == nil) != adopted {
			t.Errorf("got %v for:\n%s", err, output)
		}
	}
}
