package dev.kaptan.state.grpc;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

import javax.net.ssl.SSLException;

/**
 * Creates the TLS context of the client port, with gRPC's cipher suites and ALPN settings.
 *
 * <p>Netty's {@code SslContextBuilder} would initialize Bouncy Castle's provider, which takes half
 * a second because its signed jar cannot be in the AOT cache.
 */
final class ServerSslContexts {

    private static final ApplicationProtocolConfig ALPN =
            new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_2);

    private ServerSslContexts() {}

    /**
     * Reads the PEM files.
     *
     * @throws SSLException naming a file that is missing or invalid
     */
    static SslContext of(GrpcSettings.Tls tls) throws SSLException {
        var identity =
                PemSslStore.of(
                        read(tls.certificate(), "certificate", PemContent::getCertificates),
                        read(tls.key(), "private key", PemContent::getPrivateKey));
        var clientCa = tls.clientCa();
        var trust =
                clientCa == null
                        ? null
                        : PemSslStore.of(
                                read(clientCa, "certificate", PemContent::getCertificates), null);
        return new JdkSslContext(
                SslBundle.of(new PemSslStoreBundle(identity, trust)).createSslContext(),
                /* isClient= */ false,
                Http2SecurityUtil.CIPHERS,
                SupportedCipherSuiteFilter.INSTANCE,
                ALPN,
                trust == null ? ClientAuth.NONE : ClientAuth.REQUIRE,
                /* protocols= */ null,
                /* startTls= */ false);
    }

    private static <T> T read(Path file, String what, Function<PemContent, @Nullable T> parser)
            throws SSLException {
        var problem = "cannot read a " + what + " in PEM form from " + file;
        T value;
        try {
            value = parser.apply(PemContent.load(file));
        } catch (IOException | IllegalStateException e) {
            throw new SSLException(problem, e);
        }
        if (value == null) {
            throw new SSLException(problem);
        }
        return value;
    }
}
