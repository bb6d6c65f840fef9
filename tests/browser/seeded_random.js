// Every page draws the same numbers, such as the seed of a new cluster, so that a test sees the same run each time.
{
  let state = 20_140_620;
  Math.random = () => (state = state * 48_271 % 2_147_483_647) / 2_147_483_647;
}
