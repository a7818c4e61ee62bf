package certs

import "time"

// Watch reloads the files soon after they change, until done is closed. It logs each reload, and warns before the certificate expires.
// It tries rejected files again every second, because a certificate may not be valid yet.
func (i *Identity) Watch(done <-chan struct{}) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	last, warned := i.current.Load().contents, ""
	tried := last
	for {
		if warning := i.expiry(time.Now()); warning != warned {
			warned = warning
			if warning != "" {
				i.log.Warn(warning, "cert", i.files.Cert, "expires", i.Expires().UTC())
			}
		}
		select {
		case <-tick.C:
		case <-done:
			return
		}
		found, err := i.read()
		complete := found == last // the files are replaced one by one, so wait until two reads agree
		last = found
		if !complete {
			continue
		}
		again := found == tried
		tried = found
		i.replace(found, err, again)
	}
}

// Reload reads the files now, and logs a change or a problem. If they cannot be used, the old ones stay.
func (i *Identity) Reload() {
	found, err := i.read()
	i.replace(found, err, false)
}

// replace uses the result of i.read if it differs from the current files. "quiet" means that a problem has been logged before.
func (i *Identity) replace(found contents, err error, quiet bool) {
	if found == i.current.Load().contents {
		return
	}
	if err == nil {
		err = i.use(found)
	}
	if err == nil {
		i.log.Info("this process uses new TLS files", "cert", i.files.Cert, "expires", i.Expires().UTC())
	} else if !quiet {
		i.log.Warn("the new TLS files cannot be used, so this process keeps the old ones", "err", err)
	}
}

// expiry returns a warning if less than a fifth of the certificate's lifetime is left.
func (i *Identity) expiry(now time.Time) string {
	leaf := i.current.Load().certificate.Leaf
	switch left := leaf.NotAfter.Sub(now); {
	case left <= 0:
		return "the TLS certificate has expired: new connections fail until you replace the file"
	case left < leaf.NotAfter.Sub(leaf.NotBefore)/5:
		return "the TLS certificate expires soon: replace the file"
	}
	return ""
}
