// The first script of an offline page. It unpacks the style sheets and the linked script, and opens the recording.
// It is inlined as a classic script, so it has no static imports.
(async () => {
  const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz!#$%&()*+-;.=>?@^_`{|}~";

  /** @param {string} text */
  const fromBase64 = (text) => {
    const letters = atob(text);
    const bytes = new Uint8Array(letters.length);
    for (let i = 0; i < bytes.length; i++) bytes[i] = letters.charCodeAt(i);
    return bytes;
  };

  /**
   * Decode each five digits into four bytes. A shorter last group is padded with the highest digit.
   * @param {string} text
   */
  const fromBase85 = (text) => {
    const words = new DataView(new ArrayBuffer(4 * Math.ceil(text.length / 5)));
    for (let word = 0; 5 * word < text.length; word++) {
      let value = 0;
      for (let i = 5 * word; i < 5 * word + 5; i++) value = 85 * value + DIGITS.indexOf(text[i] ?? "~");
      words.setUint32(4 * word, value);
    }
    return new Uint8Array(words.buffer, 0, Math.floor(4 * text.length / 5));
  };

  /**
   * Decode and decompress the content of an element.
   * @param {string} id
   */
  const unpacked = async (id, decode = fromBase85) => {
    const bytes = decode(document.getElementById(id)?.textContent ?? "");
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return await new Response(stream).text();
  };

  try {
    // The colours depend on light-dark(). Without it, servers would be black discs.
    if (!CSS.supports("color", "light-dark(red, red)")) throw new Error("This browser does not know light-dark().");
    const styles = JSON.parse(await unpacked("styles"));
    for (const style of document.querySelectorAll("style")) {
      style.textContent ||= styles[style.dataset.sheet ?? ""] ?? "";
    }
    const script = URL.createObjectURL(new Blob([await unpacked("modules")], { type: "text/javascript" }));
    (await import(script)).open(await unpacked("recording", fromBase64));
  } catch (error) {
    const sorry = document.getElementById("sorry");
    if (sorry) sorry.hidden = false;
    throw error;
  }
})();
