package io.biplane.recovery.collection;

import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;

/**
 * One full or incremental backup of a collection.
 *
 * @param folder relative to the collection, without a slash at either end
 */
public record Layer(String folder, Manifest manifest) {

    /** The path of one of its data files in the collection. */
    public String path(DataFile file) {
        return folder + "/" + file.name();
    }
}
