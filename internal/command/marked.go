package command

import (
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/offline"
)

// The prefixes of this provider's types and of those of hashicorp/aws.
const (
	ours   = "estate_"
	theirs = "aws_"
)

var taggableTypes = sync.OnceValue(offline.Types)
