package io.biplane.sqlserver.files;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.sql.types.Bytes;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;

/**
 * One operation on a file.
 *
 * @param path segments separated by {@code /}; for {@code LIST}, a prefix of paths
 * @param content empty unless the operation writes
 */
public record FileRequest(Operation operation, String path, Bytes content) {
    /** The ordinals are part of the wire format. */
    public enum Operation {
        READ,
        WRITE,
        WRITE_IF_ABSENT,
        LIST,
        DELETE
    }

    /** A request without content. */
    public static FileRequest of(Operation operation, String path) {
        return new FileRequest(operation, path, Bytes.wrap(new byte[0]));
    }

    /** Whether a path is relative and stays below the folder that it is resolved against. */
    public static boolean isInsideFolder(String path) {
        return path.chars().noneMatch(c -> c == '\\' || Character.isISOControl(c))
                && Arrays.stream(path.split("/", -1)).noneMatch(List.of("", ".", "..")::contains);
    }

    public long sizeBytes() {
        return DeclaredLength.of(content.array());
    }

    /** Whether it can change a file. */
    public boolean isWrite() {
        return operation != Operation.READ && operation != Operation.LIST;
    }

    /** Carries the request out on files in memory, which are keyed by path. */
    public FileReply applyTo(NavigableMap<String, Bytes> files) {
        return switch (operation) {
            case READ -> {
                Bytes found = files.get(path);
                yield found == null ? FileReply.Status.MISSING : new FileReply.Content(found);
            }
            case WRITE -> {
                files.put(path, content);
                yield FileReply.Status.DONE;
            }
            case WRITE_IF_ABSENT ->
                files.putIfAbsent(path, content) == null
                        ? FileReply.Status.DONE
                        : FileReply.Status.EXISTS;
            case LIST ->
                new FileReply.Paths(files.tailMap(path).keySet().stream()
                        .takeWhile(name -> name.startsWith(path))
                        .toList());
            case DELETE -> {
                files.remove(path);
                yield FileReply.Status.DONE;
            }
        };
    }

    @Override
    public String toString() {
        return operation + " " + path + (sizeBytes() == 0 ? "" : ", " + sizeBytes() + " bytes");
    }
}
