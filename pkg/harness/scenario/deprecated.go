package scenario

import "whitewater/internal/base/yamlfile"

// Deprecated: Use [yamlfile.Error].
type FileError = yamlfile.Error

// Deprecated: Use [yamlfile.Problem].
type Problem = yamlfile.Problem
