declare module 'worker:engine/go/worker' {
  const address: string;
  export default address;
}
