package io.biplane.node.files;

import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.util.function.Consumer;

/** A process's external I/O folder, which {@code nodelocal://} addresses. */
public interface LocalFolder {
    /**
     * Carries a request out.
     *
     * @param done called once, possibly outside any actor; never if the process ends first
     */
    void apply(FileRequest request, Consumer<FileReply> done);
}
