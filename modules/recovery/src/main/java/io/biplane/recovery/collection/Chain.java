package io.biplane.recovery.collection;

import java.util.List;

/**
 * A full backup and the incrementals after it. Each starts where the one before it ends.
 *
 * @param layers oldest first; at least one
 */
public record Chain(List<Layer> layers) {

    public Chain {
        layers = List.copyOf(layers);
    }

    public Layer full() {
        return layers.get(0);
    }

    public Layer last() {
        return layers.get(layers.size() - 1);
    }
}
