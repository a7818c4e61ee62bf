package assets

import (
	"whitewater/internal/report/page/assets"
)

func Header() string { return assets.Header() }
