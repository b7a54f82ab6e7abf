package shop;

interface Checkout {
    /** Orders an item and charges for it. A repeated request does nothing. */
    void place(String request, String sku);
}
