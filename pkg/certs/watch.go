package certs

import "time"

// Watch reloads the files soon after they change, until done is closed. It logs each reload, and warns before the certificate expires.
// It tries rejected files again every second, because a certificate may not be valid yet.
func (i *Identity) Watch(done <-chan struct{}) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	used, warned := i.current.Load().contents, ""
	last, tried := used, used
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
		if found == used {
			continue
		}
		if err == nil {
			err = i.use(found)
		}
		if err != nil {
			if !again {
				i.log.Warn("the new TLS files cannot be used, so this process keeps the old ones", "err", err)
			}
			continue
		}
		used = found
		i.log.Info("this process uses new TLS files", "cert", i.files.Cert, "expires", i.Expires().UTC())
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
