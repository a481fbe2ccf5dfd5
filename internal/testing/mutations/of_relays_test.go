package mutations

var ofRelays = []mutation{
	{
		breaks: "relays: a lost value is null behind a relay", file: "internal/recovery/graph/relays.go",
		old: `planned[argument] = config[argument]`,
		new: `planned[argument] = prior[argument]`,
		dir: "internal/recovery", tests: []string{"TestPasswordBehindARelayNeedsEvidence"},
	},
	{
		breaks: "relays: a secret that ignore_changes may have kept is accepted", file: "internal/recovery/values/secrets.go",
		old: `return !isIgnored(u) && s.isRelay(u)`,
		new: `return s.isRelay(u)`,
		dir: "internal/recovery", tests: []string{"TestStoredSecretComesBackThroughAnArgument"},
	},
	{
		breaks: "relays: a part of a placeholder is sent as a name", file: "internal/recovery/values/uses.go",
		old: `if from.Includes(u.Instance.Block, u.Argument) {`,
		new: `if from.Includes(u.Instance.Block, "") {`,
		dir: "internal/recovery", tests: []string{"TestNoPlaceholderIsSentAsANameThroughARelay"},
	},
	{
		breaks: "relays: ignore_changes is advised although it blanks a secret", file: "internal/recovery/report/keep_values.go",
		old: `if len(unread) > 0 {`,
		new: `if len(unread) < 0 {`,
		dir: "internal/recovery", tests: []string{"TestAdviceForALostPassword"},
	},
}
