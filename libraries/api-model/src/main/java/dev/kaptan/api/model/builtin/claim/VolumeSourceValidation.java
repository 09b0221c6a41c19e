package dev.kaptan.api.model.builtin.claim;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the volume sources that Pods and PersistentVolumes share, as upstream does. */
public final class VolumeSourceValidation {
    private static final int MAX_UNIT = 255;
    private static final int MAX_DRIVER_LENGTH = 63;
    private static final int MAX_TENANT_LENGTH = 64;
    private static final Pattern ISCSI_NAME =
            Pattern.compile(
                    "iqn\\.\\d{4}-\\d{2}\\.[-.\\p{Alnum}]++:[^,;*&$|\\s]++|eui.\\p{Alnum}{16}|naa.\\p{Alnum}{32}");

    /** The fields that each source requires. */
    private static final Map<String, List<String>> REQUIRED =
            Map.ofEntries(
                    Map.entry("awsElasticBlockStore", List.of("volumeID")),
                    Map.entry("azureDisk", List.of("diskName", "diskURI")),
                    Map.entry("azureFile", List.of("secretName", "shareName")),
                    Map.entry("cephfs", List.of("monitors")),
                    Map.entry("cinder", List.of("volumeID")),
                    Map.entry("flexVolume", List.of("driver")),
                    Map.entry("gcePersistentDisk", List.of("pdName")),
                    Map.entry("gitRepo", List.of("repository")),
                    Map.entry("glusterfs", List.of("endpoints", "path")),
                    Map.entry("hostPath", List.of("path")),
                    Map.entry("iscsi", List.of("targetPortal")),
                    Map.entry("local", List.of("path")),
                    Map.entry("nfs", List.of("server", "path")),
                    Map.entry("photonPersistentDisk", List.of("pdID")),
                    Map.entry("portworxVolume", List.of("volumeID")),
                    Map.entry("quobyte", List.of("volume")),
                    Map.entry("rbd", List.of("monitors", "image")),
                    Map.entry("scaleIO", List.of("gateway", "system", "volumeName")),
                    Map.entry("vsphereVolume", List.of("volumePath")));

    private static final Map<String, String> DEPRECATED =
            Map.of(
                    "cephfs",
                    "deprecated in v1.28, non-functional in v1.31+",
                    "flocker",
                    "deprecated in v1.22, non-functional in v1.25+",
                    "gitRepo",
                    "deprecated in v1.11, and disabled by default in v1.33+",
                    "glusterfs",
                    "deprecated in v1.25, non-functional in v1.26+",
                    "photonPersistentDisk",
                    "deprecated in v1.11, non-functional in v1.16+",
                    "quobyte",
                    "deprecated in v1.22, non-functional in v1.25+",
                    "rbd",
                    "deprecated in v1.28, non-functional in v1.31+",
                    "scaleIO",
                    "deprecated in v1.16, non-functional in v1.22+",
                    "storageos",
                    "deprecated in v1.22, non-functional in v1.25+");

    private VolumeSourceValidation() {}

    /** Returns the warning for a volume or PersistentVolume spec whose source is deprecated. */
    public static Stream<String> warnings(Field volume) {
        return volume.keys().stream()
                .filter(DEPRECATED::containsKey)
                .map(type ->
                        volume.get(type.replace("storageos", "storageOS"))
                                .warning(DEPRECATED.getOrDefault(type, "")));
    }

    /**
     * @param type the name of the source's field, such as {@code nfs}
     * @param isPersistent whether it is a PersistentVolume's, whose references to Secrets have a
     *     namespace
     */
    public static void validate(String type, Field source, boolean isPersistent) {
        REQUIRED.getOrDefault(type, List.of()).forEach(name -> source.get(name).require());
        switch (type) {
            case "awsElasticBlockStore", "gcePersistentDisk" ->
                    source.get("partition").or(1).requireBetween(1, MAX_UNIT);
            case "azureDisk" -> validateAzureDisk(source);
            case "azureFile" -> requireIfSet(source.get("secretNamespace"));
            case "cinder" -> validateSecret(source.get("secretRef"), isPersistent);
            case "csi" -> validateCsi(source, isPersistent);
            case "fc" -> validateFibreChannel(source);
            case "flexVolume" -> validateFlexOptions(source.get("options"));
            case "flocker" -> validateFlocker(source);
            case "gitRepo" -> source.get("directory").check(PathValidation::descending);
            case "glusterfs" ->
                    source.get("endpointsNamespace")
                            .checkIfSet(name ->
                                    name.isEmpty()
                                            ? List.of(
                                                    "if the endpointnamespace is set, it must be a"
                                                            + " valid namespace name")
                                            : NameValidation.dnsLabel(name));
            case "hostPath", "local" -> source.get("path").check(PathValidation::withoutBacksteps);
            case "iscsi" -> validateIscsi(source, isPersistent);
            case "nfs" ->
                    source.get("path")
                            .invalidIf(
                                    !source.get("path").text().startsWith("/"),
                                    "must be an absolute path");
            case "quobyte" -> validateQuobyte(source);
            case "storageos" -> validateStorageOs(source, isPersistent);
            default -> {}
        }
    }

    private static void requireIfSet(Field field) {
        if (field.isSet()) {
            field.require();
        }
    }

    private static void validateSecret(Field reference, boolean withNamespace) {
        if (reference.isSet()) {
            reference.get("name").require();
            if (withNamespace) {
                reference.get("namespace").require();
            }
        }
    }

    private static void validateAzureDisk(Field disk) {
        disk.get("cachingMode").checkOneOf("None", "ReadOnly", "ReadWrite");
        disk.get("kind").checkOneOf("Dedicated", "Managed", "Shared");
        boolean isManaged = disk.get("kind").is("Managed");
        Field uri = disk.get("diskURI");
        if (!uri.text().startsWith(isManaged ? "/subscriptions/" : "https://")) {
            uri.requireOneOf(
                    isManaged
                            ? "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
                            : "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd");
        }
    }

    /** Validates the name of a CSI or DRA driver. */
    public static void validateDriverName(Field driver) {
        driver.require();
        driver.check(name -> NameValidation.dnsSubdomain(name.toLowerCase(Locale.ROOT)));
        driver.limitLength(MAX_DRIVER_LENGTH);
    }

    private static void validateCsi(Field csi, boolean isPersistent) {
        validateDriverName(csi.get("driver"));
        if (!isPersistent) {
            validateSecret(csi.get("nodePublishSecretRef"), false);
            csi.get("nodePublishSecretRef", "name")
                    .reportedAt(csi.get("name"))
                    .checkIfSet(NameValidation::dnsSubdomain);
            return;
        }
        csi.get("volumeHandle").require();
        Stream.of("controllerExpand", "controllerPublish", "nodeExpand", "nodePublish")
                .map(use -> csi.get(use + "SecretRef"))
                .filter(Field::isSet)
                .forEach(secret -> {
                    secret.get("name").checkRequired(NameValidation::dnsSubdomain);
                    secret.get("namespace").checkRequired(NameValidation::dnsLabel);
                });
    }

    private static void validateFibreChannel(Field volume) {
        Field targets = volume.get("targetWWNs");
        boolean hasIds = !volume.get("wwids").isEmpty();
        targets.requiredIf(
                targets.isEmpty() && !hasIds,
                "must specify either targetWWNs or wwids, but not both");
        targets.invalidIf(
                !targets.isEmpty() && hasIds,
                "targetWWNs and wwids can not be specified simultaneously");
        if (!targets.isEmpty()) {
            volume.get("lun").require("lun is required if targetWWNs is specified");
            volume.get("lun").requireBetween(0, MAX_UNIT);
        }
    }

    private static void validateFlexOptions(Field options) {
        for (String key : options.keys()) {
            String domain = "." + key.split("/", -1)[0].toLowerCase(Locale.ROOT);
            options.key(key)
                    .with(StringNode.valueOf(key))
                    .invalidIf(
                            domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io"),
                            "kubernetes.io and k8s.io namespaces are reserved");
        }
    }

    private static void validateFlocker(Field volume) {
        Field name = volume.get("datasetName");
        volume.requiredIf(
                !name.isSet() && !volume.has("datasetUUID"),
                "one of datasetName and datasetUUID is required");
        if (name.isSet() && volume.has("datasetUUID")) {
            volume.invalid(
                    "resource", "datasetName and datasetUUID can not be specified simultaneously");
        }
        name.invalidIf(name.text().contains("/"), "must not contain '/'");
    }

    private static void validateIscsi(Field volume, boolean isPersistent) {
        volume.get("iqn").checkRequired(name -> iscsiName(name, isPersistent));
        volume.get("initiatorName")
                .reportedAt(volume.get("initiatorname"))
                .checkIfSet(name -> iscsiName(name, isPersistent));
        volume.get("lun").requireBetween(0, MAX_UNIT);
        Field secret = volume.get("secretRef");
        if (!secret.isSet()
                && (volume.get("chapAuthDiscovery").flag()
                        || volume.get("chapAuthSession").flag())) {
            secret.required("");
        }
        if (isPersistent) {
            validateSecret(secret, false);
        }
    }

    private static List<String> iscsiName(String name, boolean isPersistent) {
        return ISCSI_NAME.matcher(name).matches()
                ? List.of()
                : List.of(
                        isPersistent || name.matches("(?s)(iqn|eui|naa).*")
                                ? "must be valid format"
                                : "must be valid format starting with iqn, eui, or naa");
    }

    private static void validateQuobyte(Field volume) {
        volume.get("tenant")
                .requiredIf(
                        volume.get("tenant").text().length() > MAX_TENANT_LENGTH,
                        "must be a UUID and may not exceed a length of 64 characters");
        Field registry = volume.get("registry");
        String detail = "must be a host:port pair or multiple pairs separated by commas";
        registry.require(detail);
        registry.invalidIf(
                !registry.isEmpty()
                        && !Stream.of(registry.text().split(",", -1))
                                .allMatch(server -> server.matches("(\\[[^]]*]|[^:]*):[^:]*")),
                detail);
    }

    private static void validateStorageOs(Field volume, boolean isPersistent) {
        volume.get("volumeName").checkRequired(NameValidation::dnsLabel);
        volume.get("volumeNamespace").checkIfSet(NameValidation::dnsLabel);
        validateSecret(volume.get("secretRef"), isPersistent);
    }
}
