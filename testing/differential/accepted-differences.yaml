# The differences from upstream that the suite accepts. docs/reference/known-differences.md is generated from this file.
#
#   area:       a heading of that page
#   difference: what a user sees, in one or two sentences
#   reason:     version skew with its KEP, or why upstream's behavior is worse
#   cases:      a regular expression that is found in the name of each affected case
#   values:     a regular expression that is found in "PATH: upstream VALUE, Kaptan VALUE"
[]
