package dev.kaptan.cel.value;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;

/**
 * The result of the CEL function {@code type()}. It omits the type parameters of lists and maps.
 */
public record TypeValue(String name) {

    public static TypeValue of(Object value) {
        return new TypeValue(nameOf(value));
    }

    /** Returns a value's type name, such as {@code int} or {@code google.protobuf.Duration}. */
    public static String nameOf(Object value) {
        return switch (value) {
            case Long number -> "int";
            case UInt number -> "uint";
            case Double number -> "double";
            case String text -> "string";
            case Boolean truth -> "bool";
            case BytesValue bytes -> "bytes";
            case CelNull none -> "null_type";
            case TypeValue type -> "type";
            case List<?> list -> "list";
            case MapValue map -> "map";
            case Duration duration -> "google.protobuf.Duration";
            case OffsetDateTime time -> "google.protobuf.Timestamp";
            case Quantity quantity -> "kubernetes.Quantity";
            case IpAddress address -> "net.IP";
            case IpPrefix prefix -> "net.CIDR";
            case NamedTypeValue named -> named.typeName();
            default -> throw new IllegalArgumentException("no CEL value: " + value.getClass());
        };
    }
}
