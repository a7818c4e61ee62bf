module whitewater/internal/report/page/generate

go 1.26.7

require github.com/evanw/esbuild v0.28.2

require whitewater v0.0.0

require golang.org/x/sys v0.49.0 // indirect

replace whitewater => ../../../..
