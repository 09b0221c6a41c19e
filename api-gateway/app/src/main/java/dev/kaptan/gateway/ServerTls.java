package dev.kaptan.gateway;

import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.gateway.tls.SingleCertificateKeyManager;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the server's certificate files say today.
 *
 * @param clientAuthorities who signs certificates of clients
 */
record ServerTls(
        Supplier<SingleCertificateKeyManager> identity, Supplier<List<X509Certificate>> clientAuthorities) {

    /**
     * @param authorities hears of other authorities of clients
     * @throws IllegalArgumentException where a file cannot be used
     */
    static ServerTls of(
            GatewayProperties.Tls tls, ConfigFileWatcher files, ReloadListener authorities) {
        return new ServerTls(
                files.follow(
                        List.of(tls.certificate(), tls.key()),
                        _ -> SingleCertificateKeyManager.loadPair(tls.certificate(), tls.key()),
                        ReloadListener.NONE),
                files.follow(
                        List.of(tls.clientCa()),
                        _ -> PemFiles.certificates(tls.clientCa()),
                        authorities));
    }
}
