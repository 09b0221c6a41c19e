package dev.kaptan.network.proxy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Skips a test if this process cannot create the network namespaces of a {@link TestNetwork}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
        value = "dev.kaptan.network.proxy.NamespaceHost#canBeMade",
        disabledReason = "needs root, ip and nft; tools/install-test-tools installs them")
@Tag("integration")
public @interface RequiresNetworkNamespaces {}
