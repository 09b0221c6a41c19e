package dev.kaptan.gateway;

import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.SingleCertificateKeyManager;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/**
 * The current contents of the server's TLS files, reloaded on change.
 *
 * @param clientAuthorities the CAs that sign client certificates
 */
record ServerTlsMaterial(
        Supplier<SingleCertificateKeyManager> identity,
        Supplier<List<X509Certificate>> clientAuthorities) {

    /**
     * Loads the TLS files and watches them for changes.
     *
     * @param authorities notified when the client CAs change
     * @throws IllegalArgumentException if a file is invalid
     */
    static ServerTlsMaterial of(
            GatewayProperties.Tls tls, ConfigFileWatcher files, ReloadListener authorities) {
        return new ServerTlsMaterial(
                files.watch(
                        List.of(tls.certificate(), tls.key()),
                        _ -> PemFiles.matchingIdentity(tls.certificate(), tls.key()),
                        ReloadListener.NONE),
                files.watch(
                        List.of(tls.clientCa()),
                        _ -> PemFiles.certificates(tls.clientCa()),
                        authorities));
    }
}
