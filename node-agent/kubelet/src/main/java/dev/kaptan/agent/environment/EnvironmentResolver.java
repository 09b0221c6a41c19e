package dev.kaptan.agent.environment;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.DownwardApiFields;
import dev.kaptan.agent.reference.EnvFileSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretKeySelector;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the environment of a container: Services, then {@code envFrom}, then {@code env}; later
 * sources take precedence.
 */
public final class EnvironmentResolver {
    private final ConfigMapAndSecretSource configSource;
    private final ResourceFieldResolver resources;
    private final EnvFileSource files;

    public EnvironmentResolver(
            ConfigMapAndSecretSource configSource,
            ResourceFieldResolver resources,
            EnvFileSource files) {
        this.files = files;
        this.configSource = configSource;
        this.resources = resources;
    }

    /**
     * Returns the environment variables of a container.
     *
     * @param services the variables of the Services visible to the Pod; the container's variables
     *     override them
     * @throws PodConfigException if a required reference cannot be resolved
     */
    public Map<String, String> of(
            Pod pod, PodContainer container, Map<String, String> services, PodAddresses addresses) {
        var variables = new LinkedHashMap<>(services);
        long length = 0;
        for (var source : container.spec().getEnvFrom()) {
            var found = from(pod, source);
            length = VariableExpansion.addChecked(length, found.values());
            variables.putAll(found);
        }
        for (var variable : container.spec().getEnv()) {
            var value = value(pod, container, variable, variables, addresses);
            if (value != null) {
                length = VariableExpansion.addChecked(length, List.of(value));
                variables.put(variable.getName(), value);
            }
        }
        return variables;
    }

    private Map<String, String> from(Pod pod, EnvFromSource source) {
        var prefix = source.getPrefix() == null ? "" : source.getPrefix();
        var found = new LinkedHashMap<String, String>();
        if (source.getConfigMapRef() != null) {
            var ref = source.getConfigMapRef();
            var data = configMap(pod, ref.getName(), Boolean.TRUE.equals(ref.getOptional()));
            data.forEach((key, value) -> found.put(prefix + key, value));
        }
        if (source.getSecretRef() != null) {
            var ref = source.getSecretRef();
            var data = secret(pod, ref.getName(), Boolean.TRUE.equals(ref.getOptional()));
            data.forEach((key, value) -> found.put(prefix + key, value));
        }
        return found;
    }

    private @Nullable String value(
            Pod pod,
            PodContainer container,
            EnvVar variable,
            Map<String, String> before,
            PodAddresses addresses) {
        var source = variable.getValueFrom();
        if (source == null) {
            return variable.getValue() == null
                    ? ""
                    : VariableExpansion.expand(variable.getValue(), before);
        }
        if (source.getFieldRef() != null) {
            return DownwardApiFields.value(pod, source.getFieldRef().getFieldPath(), addresses);
        }
        return source.getResourceFieldRef() == null
                ? fromKeyRef(pod, variable, source)
                : resources.value(pod, container, source.getResourceFieldRef());
    }

    private @Nullable String fromKeyRef(Pod pod, EnvVar variable, EnvVarSource source) {
        if (source.getConfigMapKeyRef() != null) {
            return fromConfigMap(pod, source.getConfigMapKeyRef());
        }
        if (source.getSecretKeyRef() != null) {
            return fromSecret(pod, source.getSecretKeyRef());
        }
        if (source.getFileKeyRef() != null) {
            return fromFile(pod, source.getFileKeyRef());
        }
        throw PodConfigException.of(
                "environment variable %s: its source is not supported"
                        .formatted(variable.getName()));
    }

    private @Nullable String fromFile(Pod pod, FileKeySelector ref) {
        var content = files.read(pod, ref);
        if (content == null) {
            return null;
        }
        var value = EnvFile.value(content, ref.getKey());
        if (value == null && !Boolean.TRUE.equals(ref.getOptional())) {
            throw PodConfigException.of(
                    "environment variable key \"%s\" not found in file \"%s\""
                            .formatted(ref.getKey(), ref.getPath()));
        }
        return value;
    }

    private @Nullable String fromConfigMap(Pod pod, ConfigMapKeySelector ref) {
        boolean optional = Boolean.TRUE.equals(ref.getOptional());
        var value = configMap(pod, ref.getName(), optional).get(ref.getKey());
        if (value == null && !optional) {
            throw PodConfigException.noKey(
                    ref.getKey(), "ConfigMap", pod.getMetadata().getNamespace(), ref.getName());
        }
        return value;
    }

    private @Nullable String fromSecret(Pod pod, SecretKeySelector ref) {
        boolean optional = Boolean.TRUE.equals(ref.getOptional());
        var value = secret(pod, ref.getName(), optional).get(ref.getKey());
        if (value == null && !optional) {
            throw PodConfigException.noKey(
                    ref.getKey(), "Secret", pod.getMetadata().getNamespace(), ref.getName());
        }
        return value;
    }

    private Map<String, String> configMap(Pod pod, String name, boolean optional) {
        var configMap = configSource.configMap(pod.getMetadata().getNamespace(), name);
        if (configMap == null && !optional) {
            throw PodConfigException.notFound("configmap", name);
        }
        return configMap == null || configMap.getData() == null ? Map.of() : configMap.getData();
    }

    private Map<String, String> secret(Pod pod, String name, boolean optional) {
        var secret = configSource.secret(pod.getMetadata().getNamespace(), name);
        if (secret == null && !optional) {
            throw PodConfigException.notFound("secret", name);
        }
        var decoded = new LinkedHashMap<String, String>();
        if (secret != null && secret.getData() != null) {
            secret.getData().forEach((key, value) -> decoded.put(key, decode(value)));
        }
        return decoded;
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /**
     * Reads each ConfigMap and Secret that the Pod's variables refer to, for a source that watches
     * what is read.
     */
    public static void readReferences(Pod pod, ConfigMapAndSecretSource source) {
        var namespace = pod.getMetadata().getNamespace();
        for (var container : PodContainer.all(pod)) {
            for (var from : container.spec().getEnvFrom()) {
                Optional.ofNullable(from.getConfigMapRef())
                        .ifPresent(ref -> source.configMap(namespace, ref.getName()));
                Optional.ofNullable(from.getSecretRef())
                        .ifPresent(ref -> source.secret(namespace, ref.getName()));
            }
            for (var variable : container.spec().getEnv()) {
                var from = Optional.ofNullable(variable.getValueFrom());
                from.map(EnvVarSource::getConfigMapKeyRef)
                        .ifPresent(ref -> source.configMap(namespace, ref.getName()));
                from.map(EnvVarSource::getSecretKeyRef)
                        .ifPresent(ref -> source.secret(namespace, ref.getName()));
            }
        }
    }
}
